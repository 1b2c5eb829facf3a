what: Messages from the leader restart a follower's election timer even in last-contact mode (the rule of hashicorp/raft), where the timer should keep running.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  if (state.options.electionTimer() == ElectionTimer.RESET)
replacement: |-
  if (state.options.electionTimer() != null)
invariant: last-contact
seed: 2
events: 186
