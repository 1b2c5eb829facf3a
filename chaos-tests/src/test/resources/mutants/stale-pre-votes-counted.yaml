what: A pre-candidate counts a pre-vote from an earlier round.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  && reply.requestTerm() == state.currentTerm + 1
replacement: ""
invariant: asked-first
seed: 49
events: 3407
