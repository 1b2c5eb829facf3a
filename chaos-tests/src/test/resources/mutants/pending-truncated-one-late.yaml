what: If the log is truncated during a disk write, a node still marks the first truncated entry as durable when the write completes.
file: dev/longhaul/raft/Durability.java
snippet: |-
  Math.min(p.lastIndex(), index - 1)
replacement: |-
  Math.min(p.lastIndex(), index)
invariant: applied-is-durable
seed: 36
events: 1998
