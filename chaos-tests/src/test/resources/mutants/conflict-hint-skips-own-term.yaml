what: A leader backs up to the first entry of the conflicting term, although its own log has entries of that term.
file: dev/longhaul/raft/Replication.java
snippet: |-
  return last == 0 ? refusal.conflictIndex() : last + 1;
replacement: |-
  return refusal.conflictIndex();
invariant: conflict-is-skipped
seed: 17
events: 10811
