what: A leader sends no snapshot to a follower that needs compacted entries.
file: dev/longhaul/raft/Replication.java
snippet: |-
  snapshots.send(follower);
replacement: ''
invariant: liveness
seed: 5
events: 23780
