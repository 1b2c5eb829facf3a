what: A leader sends no heartbeats when it has no entries to send.
file: dev/longhaul/raft/Replication.java
snippet: |-
  : state.now + state.options.heartbeat());
          sendHeartbeats(leadership);
replacement: |-
  : state.now + state.options.heartbeat());
invariant: heartbeats-are-due
seed: 1
events: 492
