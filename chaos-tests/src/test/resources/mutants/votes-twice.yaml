what: A node votes for every candidate in a term, not only the first.
file: dev/longhaul/raft/Voting.java
snippet: |-
  && (state.votedFor.isEmpty() || state.votedFor.get().equals(candidate));
replacement: |-
  ;
invariant: votes-are-given
seed: 1
events: 178
