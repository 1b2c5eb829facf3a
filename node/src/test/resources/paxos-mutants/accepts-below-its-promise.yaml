what: An acceptor accepts a proposal with a lower ballot than it has promised.
file: dev/longhaul/paxos/Held.java
snippet: |-
  other.accepted.ballot().compareTo(promise) >= 0
replacement: |-
  !other.accepted.isNone()
invariant: one-value-per-instance
seed: 0
