what: A node discards the Paxos state of a deleted key instead of keeping a tombstone.
file: dev/longhaul/paxos/Decisions.java
snippet: |-
  key.held = Held.after(instance, value);
replacement: |-
  key.held = value.data().isEmpty() ? Held.INITIAL : Held.after(instance, value);
invariant: state-only-grows
seed: 0
