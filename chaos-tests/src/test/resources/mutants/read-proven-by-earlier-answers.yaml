what: A leader must confirm its leadership before it serves a read. It accepts replies to messages sent before the read arrived as that confirmation.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  lastRound = Math.max(now, lastRound) + 1;
replacement: |-
  lastRound = now;
invariant: heartbeats-are-due
seed: 1000000000000
events: 896
