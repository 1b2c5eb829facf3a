what: A node that starts from a snapshot loses all client sessions.
file: dev/longhaul/chaos/simulation/KeyValueStore.java
snippet: |-
  sessions.restore(all);
replacement: |-
  sessions.restore(List.of());
invariant: snapshot-equals-log
seed: 1000000000011
events: 1103
