what: A candidate does not increment its term.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  raiseTerm(state.currentTerm + 1, Optional.of(state.id));
replacement: |-
  raiseTerm(Math.max(1, state.currentTerm), Optional.of(state.id));
invariant: monotonic
seed: 1
events: 354
