what: A completed disk write marks entries as durable although they were truncated in the meantime.
file: dev/longhaul/raft/Durability.java
snippet: |-
  Math.min(p.lastIndex(), index - 1)
replacement: |-
  p.lastIndex()
invariant: applied-is-durable
seed: 110
events: 957
