what: A node that installs a leader's snapshot keeps the keys that the snapshot no longer has.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  slots = new Slots();
          for (
replacement: |-
  for (
invariant: snapshot-equals-log
seed: 10000000000070
events: 6207
