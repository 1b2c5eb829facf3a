what: A client session does not store the result of a command, so the result is not available for a retry.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  session.results.put(once.number(), result);
replacement: |-
  session.results.remove(once.number());
invariant: applied-once
seed: 2
events: 3344
