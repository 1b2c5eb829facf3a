what: A candidate requests votes before its own vote is durable.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  out.sendAfterWrite(peer, request);
replacement: |-
  out.send(peer, request);
invariant: majority-elects
seed: 1
events: 175
