what: When a disk write completes, a node marks the written entries as durable, even if they were truncated during the write.
file: dev/longhaul/raft/Durability.java
snippet: |-
  Math.min(p.lastIndex(), index - 1)
replacement: |-
  p.lastIndex()
invariant: applied-is-durable
seed: 36
events: 1998
