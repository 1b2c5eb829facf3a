what: A node without data votes immediately.
file: dev/longhaul/paxos/ServerState.java
snippet: |-
  return birth == founders.getOrDefault(id, 0L);
replacement: |-
  return true;
invariant: lost-data-never-votes
seed: 0
