what: A pre-candidate skips one node when it requests pre-votes.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  out.send(peer, question);
replacement: |-
  if (peer != state.peers[0]) out.send(peer, question);
invariant: majority-elects
seed: 1
events: 117
