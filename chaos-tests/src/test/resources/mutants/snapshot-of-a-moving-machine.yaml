what: A snapshot includes changes that were applied after the snapshot began.
file: dev/longhaul/node/Slots.java
snippet: |-
  frozen = true;
replacement: |-
  frozen = false;
invariant: snapshot-equals-log
seed: 3
events: 550
