what: A leader confirms a read with replies to messages that it sent before the read arrived.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  lastRound = Math.max(now, lastRound) + 1;
replacement: |-
  lastRound = now;
invariant: heartbeats-are-due
seed: 1000000000000
events: 896
