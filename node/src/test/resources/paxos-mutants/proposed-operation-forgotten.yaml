what: An operation that nobody waits for any more is left out, though others may have the proposal.
file: dev/longhaul/paxos/PaxosServer.java
snippet: |-
  one.abandoned && !one.proposed
replacement: |-
  one.abandoned
invariant: applied-once
seed: 30
