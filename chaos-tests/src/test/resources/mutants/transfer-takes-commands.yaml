what: A leader accepts commands during a leadership transfer.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  leadership == null || leadership.handover() != null
replacement: |-
  leadership == null
invariant: transfer-is-ordered
seed: 1000000000006
events: 1828
