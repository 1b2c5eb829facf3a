what: The node that last wrote a key skips the prepare phase, although it has since seen another node's ballot for that key.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  key.held.promised().isNone() && key.held.accepted().isNone()
replacement: |-
  key.held.accepted().isNone()
invariant: state-only-grows
seed: 0
