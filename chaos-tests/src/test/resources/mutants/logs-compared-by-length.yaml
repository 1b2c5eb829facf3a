what: A voter treats the longer log as more up to date, whatever its last term.
file: dev/longhaul/raft/Log.java
snippet: |-
  return otherLastTerm != lastTerm() ? otherLastTerm > lastTerm() : otherLastIndex >= lastIndex();
replacement: |-
  return otherLastIndex >= lastIndex();
invariant: votes-are-given
seed: 6
events: 4481
