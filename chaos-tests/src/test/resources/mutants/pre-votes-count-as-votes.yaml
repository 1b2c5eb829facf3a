what: A candidate counts pre-votes as real votes (canonical/raft issue 196).
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  transitions.becomeCandidate(new Votes(state.voters));
replacement: |-
  transitions.becomeCandidate(state.role() instanceof RoleState.PreCandidate asking ? asking.votes() : new Votes(state.voters));
invariant: majority-elects
seed: 1
events: 178
