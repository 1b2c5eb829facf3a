what: After a truncation, a node still treats the truncated log positions as durable.
file: dev/longhaul/raft/Durability.java
snippet: |-
  durableIndex = Math.min(durableIndex, index - 1);
replacement: ""
invariant: applied-is-durable
seed: 21
events: 7280
