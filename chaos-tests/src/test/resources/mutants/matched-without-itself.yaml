what: A leader does not count itself toward the commit quorum.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  return withOwn(voter, ownIndex);
replacement: |-
  return withOwn(voter, 0);
invariant: commit-is-prompt
seed: 1
events: 493
