what: A node discards the stored result of a client's latest command, although the client has acknowledged only earlier results.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  session.results.headMap(once.acknowledged() + 1).clear();
replacement: |-
  session.results.headMap(once.number() + 1).clear();
invariant: applied-once
seed: 2
events: 3344
