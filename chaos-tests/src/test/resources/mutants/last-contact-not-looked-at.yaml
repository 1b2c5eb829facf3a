what: In last-contact mode (the rule of hashicorp/raft), a follower starts an election when its timer expires, without checking when it last heard from the leader.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  state.now - state.lastContactAt < state.options.electionTimeoutMin()
replacement: |-
  state.now < state.lastContactAt
invariant: last-contact
seed: 2
events: 251
