what: Every reply triggers another reply.
file: dev/longhaul/paxos/Outbox.java
snippet: |-
  telling.asks ? Optional.of(key.progressOf(peer)) : Optional.empty()
replacement: |-
  Optional.of(key.progressOf(peer))
invariant: links-are-not-flooded
seed: 78
