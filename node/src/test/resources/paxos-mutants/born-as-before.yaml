what: A node that lost its data reuses the identity of the lost storage.
file: dev/longhaul/paxos/TestNode.java
snippet: |-
  birth++;
replacement: ""
invariant: lost-data-never-votes
seed: 0
