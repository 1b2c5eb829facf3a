what: A proposer adopts the accepted value with the lowest ballot instead of the highest.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  one.accepted().ballot().compareTo(highest.ballot()) > 0 ? one.accepted() : highest
replacement: |-
  !one.accepted().isNone() && (highest.isNone() || one.accepted().ballot().compareTo(highest.ballot()) < 0) ? one.accepted() : highest
invariant: one-value-per-instance
seed: 39
