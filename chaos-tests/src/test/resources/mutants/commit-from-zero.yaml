what: A node that starts from a snapshot sets its commit index to zero (jraft issue 1092).
file: dev/longhaul/raft/ServerState.java
snippet: |-
  this.commitIndex = snapshot.lastIncludedIndex();
replacement: |-
  this.commitIndex = 0;
invariant: commit-is-prompt
seed: 5
events: 2161
