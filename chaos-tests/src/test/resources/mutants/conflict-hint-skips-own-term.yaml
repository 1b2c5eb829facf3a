what: After a log conflict, a leader resends from the first entry of the conflicting term, instead of skipping the entries that the follower already has.
file: dev/longhaul/raft/Replication.java
snippet: |-
  return last == 0 ? refusal.conflictIndex() : last + 1;
replacement: |-
  return refusal.conflictIndex();
invariant: conflict-is-skipped
seed: 50
events: 14853
