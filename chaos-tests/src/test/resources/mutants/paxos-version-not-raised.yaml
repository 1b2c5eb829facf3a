what: A write to an existing key reports the version that the key had before the write.
file: dev/longhaul/node/PaxosMachine.java
snippet: |-
  before, changes + 1)
replacement: |-
  before, Math.max(1, changes))
invariant: unique-versions
seed: 2000000000000000
events: 833
