what: A node stops starting elections as soon as its removal is in its log, before the removal is committed. The node starts no election even if no other node can become leader (thesis 4.2.2).
file: dev/longhaul/raft/Membership.java
snippet: |-
  } else if (one.index() <= commitIndex) {
replacement: |-
  } else if (one.index() >= 0) {
invariant: liveness
seed: 302
events: 22174
