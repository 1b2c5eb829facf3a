what: A leader advances the commit index only after its own disk write, never after an acknowledgment.
file: dev/longhaul/raft/Replication.java
snippet: |-
  commitment.countReplicas(leadership);
replacement: ""
invariant: commit-is-prompt
seed: 1
events: 493
