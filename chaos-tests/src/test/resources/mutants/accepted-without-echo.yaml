what: A follower replies with its own timestamp instead of echoing the leader's.
file: dev/longhaul/raft/Following.java
snippet: |-
  true, matched, 0, 0, request.sentAt()
replacement: |-
  true, matched, 0, 0, state.now
invariant: one-answer-each
seed: 1
events: 475
