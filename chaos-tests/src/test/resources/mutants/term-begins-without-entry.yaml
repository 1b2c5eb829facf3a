what: A new leader does not append a no-op entry at the start of its term (section 8).
file: dev/longhaul/raft/Replication.java
snippet: |-
  leadership.heartbeatAt(state.now + state.options.heartbeat());
          append(leadership, Entry.Kind.NO_OP, Bytes.EMPTY);
replacement: |-
  leadership.heartbeatAt(state.now + state.options.heartbeat());
  sendHeartbeats(leadership);
invariant: term-begins-with-entry
seed: 1
events: 462
