what: A witness (a voter that serves no clients) stops starting elections as soon as its removal is in its log, before the removal is committed. The witness starts no election even if no other node can become leader.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  return !mayLead && (votes || membership.isWitnessUntilCommitted(id, commitIndex));
replacement: |-
  return votes && !mayLead;
invariant: liveness
seed: 5000000116579
events: 5670
