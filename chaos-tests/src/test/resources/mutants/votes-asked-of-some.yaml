what: A candidate skips one node when it requests votes.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  out.sendAfterWrite(peer, request);
replacement: |-
  if (peer != state.peers[0]) out.sendAfterWrite(peer, request);
invariant: majority-elects
seed: 1
events: 175
