what: When a client stops waiting for an operation, a node forgets the operation, although other nodes may already have accepted the proposal for it.
file: dev/longhaul/paxos/PaxosServer.java
snippet: |-
  one.abandoned && !one.proposed
replacement: |-
  one.abandoned
invariant: applied-once
seed: 30
