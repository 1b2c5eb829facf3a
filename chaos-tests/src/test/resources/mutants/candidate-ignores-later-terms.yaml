what: A candidate ignores a higher term in a vote rejection.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  transitions.observeTerm(reply.term());
          if (state.role() instanceof RoleState.Candidate candidate
replacement: |-
  if (state.role() instanceof RoleState.Candidate candidate
invariant: later-term-is-adopted
seed: 16
events: 1405
