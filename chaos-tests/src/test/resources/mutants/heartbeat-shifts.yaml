what: After a delay, a leader sends all missed heartbeats in a burst.
file: dev/longhaul/raft/Replication.java
snippet: |-
  leadership.heartbeatAt(next > state.now ? next : state.now + state.options.heartbeat());
replacement: |-
  leadership.heartbeatAt(next);
invariant: heartbeats-are-due
seed: 5
events: 565
