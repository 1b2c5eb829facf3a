what: A follower puts its own timestamp in its reply, instead of echoing the timestamp of the leader's message.
file: dev/longhaul/raft/Following.java
snippet: |-
  true, matched, 0, 0, request.sentAt()
replacement: |-
  true, matched, 0, 0, state.now
invariant: one-answer-each
seed: 1
events: 475
