what: A key's last writer skips the prepare phase although it has seen another node's ballot.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  key.held.promised().isNone() && key.held.accepted().isNone()
replacement: |-
  key.held.accepted().isNone()
invariant: state-only-grows
seed: 0
