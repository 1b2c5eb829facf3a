what: A node without data assumes that the cluster is new, although some members have not replied.
file: dev/longhaul/raft/Amnesia.java
snippet: |-
  if (state.isVoter(peer) && !isEmpty(peer)) {
replacement: |-
  if (state.isVoter(peer) && emptyAt.getOrDefault(peer, 0L) == NEVER) {
invariant: one-vote
seed: 4
events: 2795
