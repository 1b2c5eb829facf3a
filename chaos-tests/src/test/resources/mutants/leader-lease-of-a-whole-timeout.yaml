what: In last-contact mode (the rule of hashicorp/raft), a leader without a quorum steps down after the minimum election timeout, instead of after half of it.
file: dev/longhaul/raft/CheckQuorum.java
snippet: |-
  state.options.electionTimer()
replacement: |-
  ElectionTimer.RESET
invariant: quorum-keeps-leader
seed: 2
events: 208
