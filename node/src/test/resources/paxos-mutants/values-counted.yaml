what: A node treats a value as chosen when a quorum has accepted it, even if the acceptors did so under different ballots.
file: dev/longhaul/paxos/Decisions.java
snippet: |-
  if (one.accepted().ballot().equals(ballot)) {
replacement: |-
  if (all.stream().anyMatch(any -> any.accepted().ballot().equals(ballot) && any.accepted().value().equals(one.accepted().value()))) {
invariant: one-value-per-instance
seed: 272
