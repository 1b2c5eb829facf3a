what: An acceptor promises the most recent ballot, even if that ballot is lower than an earlier promise.
file: dev/longhaul/paxos/Held.java
snippet: |-
  Ballot promise = Ballot.max(promised, other.promised);
replacement: |-
  Ballot promise = other.promised.isNone() ? promised : other.promised;
invariant: state-only-grows
seed: 0
