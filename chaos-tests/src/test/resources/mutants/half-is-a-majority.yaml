what: In a cluster with an even number of nodes, half of them count as a quorum.
file: dev/longhaul/raft/Quorum.java
snippet: |-
  return members / 2 + 1;
replacement: |-
  return (members + 1) / 2;
invariant: voters-decide
seed: 8
events: 809
