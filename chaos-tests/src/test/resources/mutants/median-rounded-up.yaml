what: In a cluster with an even number of nodes, a leader commits an entry that only half of the nodes have stored.
file: dev/longhaul/raft/Quorum.java
snippet: |-
  reachedBy(values, value) >= majority(values.length)
replacement: |-
  reachedBy(values, value) >= (values.length + 1) / 2
invariant: committed-on-quorum
seed: 9
events: 152
