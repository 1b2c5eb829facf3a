what: A node answers every command of a batch with the result of the last one.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  results.get((int) (index - firstResult))
replacement: |-
  results.get(results.size() - 1)
invariant: unique-versions
seed: 1
events: 4581
