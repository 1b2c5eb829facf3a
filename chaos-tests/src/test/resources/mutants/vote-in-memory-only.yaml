what: A node writes its term to disk but not its vote.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  hardState = Optional.of(written);
replacement: |-
  hardState = Optional.of(new HardState(state.currentTerm, Optional.empty()));
invariant: promises-are-durable
seed: 1
events: 178
