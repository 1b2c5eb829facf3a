what: A follower removes conflicting entries from memory but not from disk.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  truncateFrom = OptionalLong.of(index);
replacement: ""
invariant: writes-follow
seed: 5
events: 2177
