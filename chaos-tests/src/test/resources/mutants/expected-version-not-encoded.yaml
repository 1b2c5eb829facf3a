what: A compare-and-set is written to the log as an unconditional put.
file: dev/longhaul/node/OperationCodec.java
snippet: |-
  put.expected().orElse(ANY)
replacement: |-
  ANY
invariant: linearizable
seed: 7
events: 6098
