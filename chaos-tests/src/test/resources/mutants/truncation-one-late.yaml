what: A follower truncates its log on disk one entry too late, so the conflicting entry stays on disk.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  truncateFrom = OptionalLong.of(index);
replacement: |-
  truncateFrom = OptionalLong.of(index + 1);
invariant: writes-follow
seed: 5
events: 2177
