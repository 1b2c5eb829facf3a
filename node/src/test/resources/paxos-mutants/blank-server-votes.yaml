what: A node that starts with empty storage votes immediately, although it may have lost earlier promises.
file: dev/longhaul/paxos/ServerState.java
snippet: |-
  return birth == founders.getOrDefault(id, 0L);
replacement: |-
  return true;
invariant: lost-data-never-votes
seed: 0
