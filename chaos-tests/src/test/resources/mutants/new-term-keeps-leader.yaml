what: A node that learns of a higher term still treats the previous term's leader as the current leader.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  becomeFollower(term, Optional.empty());
replacement: |-
  becomeFollower(term, state.leader);
invariant: leader-is-known
seed: 1
events: 2865
