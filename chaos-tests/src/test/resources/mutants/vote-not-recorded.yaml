what: A node does not record its vote.
file: dev/longhaul/raft/Voting.java
snippet: |-
  state.votedFor = Optional.of(candidate);
replacement: ""
invariant: promises-are-durable
seed: 1
events: 198
