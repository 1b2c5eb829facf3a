what: A follower installs a delayed snapshot that is older than its commit index (hashicorp/raft issue 697).
file: dev/longhaul/raft/Snapshots.java
snippet: |-
  part.snapshot().lastIncludedIndex() <= state.commitIndex
replacement: |-
  part.snapshot().lastIncludedIndex() <= state.snapshot.lastIncludedIndex()
invariant: monotonic
seed: 1775
events: 3182
