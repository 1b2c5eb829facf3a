what: A node skips the prepare phase for a key, although only the node that last wrote the key may do so.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  key.held.value().isOf(state.id)
replacement: |-
  key.held.value().origin().isPresent()
invariant: round-0-is-the-last-writers
seed: 0
