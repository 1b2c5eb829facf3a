what: A node keeps its vote when it enters a new term.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  raiseTerm(term, Optional.empty());
replacement: |-
  raiseTerm(term, state.votedFor);
invariant: votes-are-given
seed: 1
events: 380
