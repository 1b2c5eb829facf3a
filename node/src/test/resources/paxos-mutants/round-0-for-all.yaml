what: A node skips the prepare phase although it is not the key's last writer.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  key.held.value().isOf(state.id)
replacement: |-
  key.held.value().origin().isPresent()
invariant: round-0-is-the-last-writers
seed: 0
