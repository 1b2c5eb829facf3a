what: A node grants votes without checking the candidate's log (section 5.4.1).
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !refused && mayVote(candidate, request.term())
                  && isUpToDate(request.lastLogTerm(), request.lastLogIndex());
replacement: |-
  boolean voteGranted = !refused && mayVote(candidate, request.term());
invariant: leader-completeness
seed: 17
events: 1170
