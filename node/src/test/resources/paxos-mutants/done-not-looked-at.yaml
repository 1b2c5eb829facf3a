what: To find out whether an operation has completed, a node checks only its own proposals, and so misses an operation that another node completed.
file: dev/longhaul/paxos/Decisions.java
snippet: |-
  boolean isDone = one.isIn(value);
replacement: |-
  boolean isDone = value.isOf(state.id) && one.isIn(value);
invariant: applied-once
seed: 0
