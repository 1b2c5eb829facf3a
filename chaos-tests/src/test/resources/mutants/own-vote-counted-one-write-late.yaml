what: A candidate counts its own vote only after the following disk write is durable.
file: dev/longhaul/raft/Durability.java
snippet: |-
  return sequence <= persisted;
replacement: |-
  return sequence < persisted;
invariant: majority-elects
seed: 1
events: 462
