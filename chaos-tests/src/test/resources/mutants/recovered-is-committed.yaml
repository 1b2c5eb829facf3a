what: A restarted node treats its whole recovered log as committed.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  this.durability = new Durability(log.lastIndex());
replacement: |-
  this.durability = new Durability(log.lastIndex());
          this.commitIndex = log.lastIndex();
invariant: committed-on-quorum
seed: 1
events: 1642
