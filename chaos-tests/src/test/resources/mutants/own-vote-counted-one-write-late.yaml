what: A candidate does not count its own vote when the vote reaches the disk, but only after one more disk write completes.
file: dev/longhaul/raft/Durability.java
snippet: |-
  return sequence <= persisted;
replacement: |-
  return sequence < persisted;
invariant: majority-elects
seed: 1
events: 462
