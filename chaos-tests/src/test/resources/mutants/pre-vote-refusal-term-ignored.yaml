what: A pre-candidate ignores a higher term in a pre-vote rejection.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  transitions.observeTerm(reply.term());
          } else
replacement: |-
  } else
invariant: later-term-is-adopted
seed: 1
events: 2740
