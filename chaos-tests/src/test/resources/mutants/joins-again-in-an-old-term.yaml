what: A node that rejoins after losing its data accepts leaders from old terms.
file: dev/longhaul/raft/Recovered.java
snippet: |-
  hardState.currentTerm() < term
replacement: |-
  term < 0
invariant: monotonic
seed: 109
events: 3390
