what: A node never starts an election while its removal from the cluster is uncommitted, even if no other node can win (thesis 4.2.2).
file: dev/longhaul/raft/Membership.java
snippet: |-
  } else if (one.index() <= commitIndex) {
replacement: |-
  } else if (one.index() >= 0) {
invariant: liveness
seed: 2000000000553
events: 5426
