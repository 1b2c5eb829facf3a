what: A proposer proposes its own value, although the acceptors' promises show that another value may already have been chosen.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  if (!highest.isNone()) {
replacement: |-
  if (highest.ballot().round() > 1 << 30) {
invariant: one-value-per-instance
seed: 4
