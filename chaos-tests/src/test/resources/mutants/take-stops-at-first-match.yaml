what: If a follower already has the first entry of an AppendEntries request, it skips the remaining entries but still acknowledges them.
file: dev/longhaul/raft/Following.java
snippet: |-
  continue;
replacement: |-
  break;
invariant: promises-are-durable
seed: 1
events: 722
