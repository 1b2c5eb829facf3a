what: A restarted node forgets its vote.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  this.votedFor = recovered.hardState().votedFor();
replacement: |-
  this.votedFor = Optional.empty();
invariant: one-vote
seed: 16
events: 4264
