what: A node applies the entries of a batch in reverse order.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  apply(entries.get(i))
replacement: |-
  apply(entries.get(entries.size() - 1 - i))
invariant: assertion
seed: 1
events: 786
