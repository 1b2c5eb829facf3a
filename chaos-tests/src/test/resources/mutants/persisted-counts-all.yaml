what: When one disk write completes, a node treats all other pending writes as durable too.
file: dev/longhaul/raft/Durability.java
snippet: |-
  pending.peekFirst().sequence() <= sequence
replacement: |-
  pending.peekFirst().sequence() >= 0
invariant: applied-is-durable
seed: 3
events: 184
