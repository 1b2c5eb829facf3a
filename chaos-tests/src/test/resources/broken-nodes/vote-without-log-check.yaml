what: A node grants votes and pre-votes without checking the candidate's log, and silently overwrites committed entries.
mutant: vote-without-log-check
changes:
  - file: dev/longhaul/raft/Voting.java
    snippet: |-
      boolean voteGranted = !stickiness.refuses(candidate) && mayVote(candidate, request.term())
                      && isUpToDate(request.lastLogTerm(), request.lastLogIndex());
    replacement: |-
      boolean voteGranted = !stickiness.refuses(candidate) && mayVote(candidate, request.term());
  - file: dev/longhaul/raft/Following.java
    snippet: |-
      if (entry.index() <= state.commitIndex) {
    replacement: |-
      if (entry.index() < 0) {
  - file: dev/longhaul/node/PendingOperations.java
    snippet: |-
      machine.result(index)
    replacement: |-
      new Result.Written(index)
trial: left-behind.yaml
verdict: LOST_WRITE
