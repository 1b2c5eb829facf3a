what: To confirm its leadership for a read, a leader counts replies to messages that it sent before the read arrived.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  lastRound = Math.max(now, lastRound) + 1;
replacement: |-
  lastRound = now;
invariant: heartbeats-are-due
seed: 1
events: 551
