what: When a client session discards the results that the client has acknowledged, it also discards the result of the current command.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  session.results.headMap(once.acknowledged() + 1).clear();
replacement: |-
  session.results.headMap(once.number() + 1).clear();
invariant: applied-once
seed: 1000000000029
events: 7387
