what: A member that lost its disk votes immediately, as if the cluster were new.
file: dev/longhaul/raft/Recovered.java
snippet: |-
  return new Recovered(HardState.INITIAL, Snapshot.NONE, List.of(), UNSURE);
replacement: |-
  return EMPTY;
invariant: leader-completeness
seed: 3
events: 1022
