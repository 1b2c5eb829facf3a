what: A node writes its vote and term separately, and stores the new vote with the old term first (hashicorp/raft issue 661).
file: dev/longhaul/raft/Outbox.java
snippet: |-
  written = new HardState(state.currentTerm, state.votedFor);
              hardState = Optional.of(written);
replacement: |-
  hardState = Optional.of(new HardState(written.currentTerm(), state.votedFor));
              written = new HardState(state.currentTerm, state.votedFor);
invariant: promises-are-durable
seed: 1
events: 178
