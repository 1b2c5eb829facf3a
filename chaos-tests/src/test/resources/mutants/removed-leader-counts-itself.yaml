what: A leader that is removing itself still counts itself toward the quorum.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  ownVote = state.votes;
replacement: |-
  ownVote = true;
  state.voters += state.votes ? 0 : 1;
invariant: voters-decide
seed: 10
events: 14603
