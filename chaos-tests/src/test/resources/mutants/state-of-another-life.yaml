what: A node that installs a leader's snapshot keeps the keys that the snapshot no longer has.
file: dev/longhaul/node/KeyValueMachine.java
snippet: |-
  slots = new Slots();
          for (
replacement: |-
  for (
invariant: snapshot-equals-log
seed: 10
events: 4055
