what: A vote reply carries the request's term instead of the voter's term.
file: dev/longhaul/raft/Voting.java
snippet: |-
  new Message.RequestVoteReply(state.currentTerm, voteGranted)
replacement: |-
  new Message.RequestVoteReply(request.term(), voteGranted)
invariant: messages-are-true
seed: 16
events: 1352
