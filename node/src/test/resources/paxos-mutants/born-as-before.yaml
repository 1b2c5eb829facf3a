what: A node that lost its data reuses its old storage ID, so the other nodes cannot detect the loss.
file: dev/longhaul/paxos/TestNode.java
snippet: |-
  birth++;
replacement: ""
invariant: lost-data-never-votes
seed: 0
