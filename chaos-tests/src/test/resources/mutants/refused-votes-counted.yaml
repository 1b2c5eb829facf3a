what: A candidate counts a rejection as a vote.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  candidate && reply.voteGranted()
replacement: |-
  candidate
invariant: majority-elects
seed: 1
events: 247
