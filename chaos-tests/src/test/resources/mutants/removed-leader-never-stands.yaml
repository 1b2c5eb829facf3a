what: A node whose removal is uncommitted never starts an election, even if no other node can win (thesis 4.2.2).
file: dev/longhaul/raft/Membership.java
snippet: |-
  } else if (one.index() <= commitIndex) {
replacement: |-
  } else if (one.index() >= 0) {
invariant: liveness
seed: 2000000000553
events: 5426
