what: A node that learns of a higher term keeps the previous term's leader.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  becomeFollower(term, Optional.empty());
replacement: |-
  becomeFollower(term, state.leader);
invariant: leader-is-known
seed: 3
events: 2522
