what: A candidate reports a last log index that is one too high.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  new Message.RequestVote(state.currentTerm, state.log.lastIndex(), state
replacement: |-
  new Message.RequestVote(state.currentTerm, state.log.lastIndex() + 1, state
invariant: messages-are-true
seed: 1
events: 175
