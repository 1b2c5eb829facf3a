what: A candidate counts its own vote but can still vote for another node.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  raiseTerm(state.currentTerm + 1, Optional.of(state.id));
replacement: |-
  raiseTerm(state.currentTerm + 1, Optional.empty());
invariant: promises-are-durable
seed: 1
events: 178
