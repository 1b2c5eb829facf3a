what: A follower acknowledges a snapshot before the snapshot is durable.
file: dev/longhaul/raft/Snapshots.java
snippet: |-
  out.sendAfterWrite(leader, new Message.InstallSnapshotReply(
replacement: |-
  out.send(leader, new Message.InstallSnapshotReply(
invariant: promises-are-durable
seed: 5
events: 7931
