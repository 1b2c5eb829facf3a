what: In a cluster with an even number of nodes, a leader commits an entry that only half of the nodes have stored.
file: dev/longhaul/raft/Quorum.java
snippet: |-
  reachedBy(values, value) >= majority(values.length)
replacement: |-
  reachedBy(values, value) >= (values.length + 1) / 2
invariant: voters-decide
seed: 8
events: 809
