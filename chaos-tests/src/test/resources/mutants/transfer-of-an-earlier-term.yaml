what: A node obeys a leadership transfer request from an old term.
file: dev/longhaul/raft/Transfer.java
snippet: |-
  order.term() == state.currentTerm && state.leader.equals(Optional.of(leader))
replacement: |-
  state.leadership() == null
invariant: transfer-is-ordered
seed: 5
events: 1177
