what: A witness (a voter that serves no clients) never starts an election while its removal from the cluster is uncommitted, even if no other node can win.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  return !mayLead && (votes || membership.isWitnessUntilCommitted(id, commitIndex));
replacement: |-
  return votes && !mayLead;
invariant: liveness
seed: 5000000116579
events: 5670
