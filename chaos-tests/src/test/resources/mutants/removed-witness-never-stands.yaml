what: A witness whose removal is uncommitted never starts an election, even if no other node can win.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  return !mayLead && (votes || membership.isWitnessUntilCommitted(id, commitIndex));
replacement: |-
  return votes && !mayLead;
invariant: liveness
seed: 5000000116579
events: 5670
