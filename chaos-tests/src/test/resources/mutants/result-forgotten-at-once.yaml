what: A session does not store the result of a command.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  session.results.put(once.number(), result);
replacement: |-
  session.results.remove(once.number());
invariant: applied-once
seed: 1000000000002
events: 698
