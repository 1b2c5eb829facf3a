what: A witness (a voter that serves no clients) never becomes leader, even if it is the only node with all committed entries.
file: dev/longhaul/raft/Voting.java
snippet: |-
  state.hasMoreThanACandidate |= !upToDate;
replacement: |-
  state.hasMoreThanACandidate &= !upToDate;
invariant: liveness
seed: 2321
events: 17889
