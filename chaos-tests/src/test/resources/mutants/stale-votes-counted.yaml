what: A candidate counts a vote from an earlier candidacy.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  && reply.voteGranted()
                  && reply.term() == state.currentTerm)
replacement: |-
  && reply.voteGranted())
invariant: majority-elects
seed: 13
events: 880
