what: A leader shortens its adaptive election timeout so much that its CheckQuorum deadline is already in the past.
file: dev/longhaul/raft/Pacing.java
snippet: |-
  state.now - leadership.acknowledgedByMajorityAt() >= next
replacement: |-
  next < 0
invariant: deadline-lies-ahead
seed: 5000000100664
events: 699
