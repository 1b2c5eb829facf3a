what: A candidate reports its current term as the term of its last log entry.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  Message request = new Message.RequestVote(state.currentTerm, state.log.lastIndex(), state.log.lastTerm(),
replacement: |-
  Message request = new Message.RequestVote(state.currentTerm, state.log.lastIndex(), state.currentTerm,
invariant: messages-are-true
seed: 1
events: 175
