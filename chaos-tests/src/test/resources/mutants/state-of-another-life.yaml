what: A node that installs a leader's snapshot keeps the keys that the snapshot no longer has.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  slots = new Slots();
          for (
replacement: |-
  for (
invariant: snapshot-equals-log
seed: 6000000000003
events: 2307
