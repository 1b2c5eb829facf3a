what: A node asks for a reply even when its own message is a reply, so the nodes keep answering each other.
file: dev/longhaul/paxos/Outbox.java
snippet: |-
  telling.asks ? Optional.of(key.progressOf(peer)) : Optional.empty()
replacement: |-
  Optional.of(key.progressOf(peer))
invariant: links-are-not-flooded
seed: 78
