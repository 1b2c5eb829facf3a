what: A node looks for a completed operation only in its own proposals, and misses one that another node completed.
file: dev/longhaul/paxos/Decisions.java
snippet: |-
  boolean isDone = one.isIn(value);
replacement: |-
  boolean isDone = value.isOf(state.id) && one.isIn(value);
invariant: applied-once
seed: 0
