what: A node drops an abandoned operation although other nodes may have accepted its proposal.
file: dev/longhaul/paxos/PaxosServer.java
snippet: |-
  one.abandoned && !one.proposed
replacement: |-
  one.abandoned
invariant: applied-once
seed: 30
