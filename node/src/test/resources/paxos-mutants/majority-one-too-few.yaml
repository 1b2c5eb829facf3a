what: The quorum size is one too small.
file: dev/longhaul/paxos/ServerState.java
snippet: |-
  members.size() / 2 + 1
replacement: |-
  members.size() / 2
invariant: one-value-per-instance
seed: 0
