what: A leader shortens its adaptive election timeout to less than the time that has already passed since it last heard from a quorum.
file: dev/longhaul/raft/Pacing.java
snippet: |-
  state.now - leadership.acknowledgedByMajorityAt() >= next
replacement: |-
  next < 0
invariant: deadline-lies-ahead
seed: 5000000100664
events: 699
