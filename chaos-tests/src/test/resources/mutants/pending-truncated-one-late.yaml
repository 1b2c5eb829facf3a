what: A completed disk write marks the first truncated entry as durable.
file: dev/longhaul/raft/Durability.java
snippet: |-
  Math.min(p.lastIndex(), index - 1)
replacement: |-
  Math.min(p.lastIndex(), index)
invariant: applied-is-durable
seed: 110
events: 957
