what: A leader accepts commands during a leadership transfer.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  leadership == null || leadership.handover() != null
replacement: |-
  leadership == null
invariant: transfer-is-ordered
seed: 17
events: 1149
