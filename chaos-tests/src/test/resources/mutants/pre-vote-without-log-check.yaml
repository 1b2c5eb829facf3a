what: A node grants pre-votes without checking the requester's log.
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !stickiness.refuses(candidate) && mayVote(candidate, request.term())
                  && isUpToDate(request.lastLogTerm(), request.lastLogIndex());
replacement: |-
  boolean voteGranted = !stickiness.refuses(candidate) && mayVote(candidate, request.term());
invariant: votes-are-given
seed: 1
events: 615
