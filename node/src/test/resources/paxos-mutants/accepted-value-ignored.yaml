what: A proposer proposes its own value although the promises show that another value may be chosen.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  if (!highest.isNone()) {
replacement: |-
  if (highest.ballot().round() > 1 << 30) {
invariant: one-value-per-instance
seed: 4
