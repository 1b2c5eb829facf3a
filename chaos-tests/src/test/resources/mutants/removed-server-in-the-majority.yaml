what: A leader still counts a removed node toward the quorum.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  if (leadership() != null) {
replacement: |-
  if (leadership() != null && peers.length == 0) {
invariant: voters-decide
seed: 10
events: 14603
