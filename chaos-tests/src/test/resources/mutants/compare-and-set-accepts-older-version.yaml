what: A compare-and-set succeeds although the key has a newer version than expected.
file: dev/longhaul/node/KeyChange.java
snippet: |-
  expected.getAsLong() != version(before)
replacement: |-
  expected.getAsLong() > version(before)
invariant: linearizable
seed: 7
events: 6098
