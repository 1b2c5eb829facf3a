what: A node applies the entries of a batch in reverse order.
file: dev/longhaul/chaos/simulation/KeyValueStore.java
snippet: |-
  Entry entry = entries.get(i);
replacement: |-
  Entry entry = entries.get(entries.size() - 1 - i);
invariant: linearizable
seed: 5
events: 11106
