what: A node sends no reply when it rejects a vote request, so an outdated candidate does not learn the current term.
file: dev/longhaul/raft/Voting.java
snippet: |-
  out.sendAfterWrite(candidate, new Message.RequestVoteReply
replacement: |-
  if (voteGranted)
              out.sendAfterWrite(candidate, new Message.RequestVoteReply
invariant: one-answer-each
seed: 1
events: 231
