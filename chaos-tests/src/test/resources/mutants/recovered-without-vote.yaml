what: A restarted node forgets its vote.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  this.votedFor = recovered.hardState().votedFor();
replacement: |-
  this.votedFor = Optional.empty();
invariant: votes-are-given
seed: 32
events: 6837
