what: A server that has lost its data calls itself by the number of the lost storage.
file: dev/longhaul/paxos/TestNode.java
snippet: |-
  birth++;
replacement: ""
invariant: lost-data-never-votes
seed: 0
