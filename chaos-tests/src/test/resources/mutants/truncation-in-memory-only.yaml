what: A follower removes conflicting entries from memory but not from disk.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  truncateFrom = OptionalLong.of(index);
replacement: ""
invariant: writes-follow
seed: 3
events: 2529
