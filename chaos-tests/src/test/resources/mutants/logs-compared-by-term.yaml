what: A voter treats logs with the same last term as equally up to date, whatever their lengths.
file: dev/longhaul/raft/Log.java
snippet: |-
  return otherLastTerm != lastTerm() ? otherLastTerm > lastTerm() : otherLastIndex >= lastIndex();
replacement: |-
  return otherLastTerm >= lastTerm();
invariant: votes-are-given
seed: 1
events: 1761
