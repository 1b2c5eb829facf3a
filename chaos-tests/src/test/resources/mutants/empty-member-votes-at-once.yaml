what: A member that lost its disk votes immediately, as if the cluster were new.
file: dev/longhaul/raft/Recovered.java
snippet: |-
  return new Recovered(HardState.INITIAL, Snapshot.NONE, List.of(), UNSURE);
replacement: |-
  return EMPTY;
invariant: one-vote
seed: 4000000000018
events: 488
