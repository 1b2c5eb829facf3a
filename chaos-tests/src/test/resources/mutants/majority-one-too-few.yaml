what: The quorum size is one too small.
file: dev/longhaul/raft/Quorum.java
snippet: |-
  return members / 2 + 1;
replacement: |-
  return Math.max(1, members / 2);
invariant: asked-first
seed: 1
events: 156
