what: A leader sets no timer for its CheckQuorum deadline and so steps down late.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  Math.min(leadership.heartbeatAt(), checkQuorum.deadline(leadership))
replacement: |-
  leadership.heartbeatAt()
invariant: quorum-keeps-leader
seed: 2
events: 455
