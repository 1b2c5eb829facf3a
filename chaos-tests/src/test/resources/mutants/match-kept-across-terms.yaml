what: A follower keeps the match index that it reached with an earlier leader, and reports that index to the new leader.
file: dev/longhaul/raft/Following.java
snippet: |-
  matched = 0;
replacement: ""
invariant: match-is-monotonic
seed: 1
events: 2206
