what: A node that starts from a snapshot loses all client sessions.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  sessions.restore(SavedSessions.read(in));
replacement: |-
  sessions.restore(List.of());
invariant: snapshot-equals-log
seed: 19
events: 857
