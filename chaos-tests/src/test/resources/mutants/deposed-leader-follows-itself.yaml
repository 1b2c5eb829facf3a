what: A leader that steps down for lack of a quorum still records itself as the leader.
file: dev/longhaul/raft/CheckQuorum.java
snippet: |-
  transitions.becomeFollower(state.currentTerm, Optional.empty())
replacement: |-
  transitions.becomeFollower(state.currentTerm, state.leader)
invariant: leader-is-known
seed: 1
events: 2425
