what: A node answers every command of a batch with the result of the last one.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  results.get((int) (index - firstResult))
replacement: |-
  results.get(results.size() - 1)
invariant: linearizable
seed: 10000000000000
events: 2017
