what: A node ignores a delete while it writes a snapshot.
file: dev/longhaul/node/Slots.java
snippet: |-
  changes.put(key, GONE);
replacement: |-
  changes.remove(key);
invariant: snapshot-equals-log
seed: 44
events: 3287
