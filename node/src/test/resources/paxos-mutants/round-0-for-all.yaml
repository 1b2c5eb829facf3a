what: A node skips the prepare phase for a key that another node wrote last. Only the key's last writer may skip that phase.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  key.held.value().isOf(state.id)
replacement: |-
  key.held.value().origin().isPresent()
invariant: round-0-is-the-last-writers
seed: 0
