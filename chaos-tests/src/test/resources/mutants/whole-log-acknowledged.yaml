what: A follower acknowledges its whole log, instead of only the part that is known to match the leader's log.
file: dev/longhaul/raft/Following.java
snippet: |-
  new Message.AppendEntriesReply(state.currentTerm, true, matched, 0, 0, request.sentAt())
replacement: |-
  new Message.AppendEntriesReply(state.currentTerm, true, state.log.lastIndex(), 0, 0, request.sentAt())
invariant: match-is-monotonic
seed: 1
events: 2154
