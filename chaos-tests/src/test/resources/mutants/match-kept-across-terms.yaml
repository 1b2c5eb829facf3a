what: A match index from an earlier leader's term carries over to the current leader.
file: dev/longhaul/raft/Following.java
snippet: |-
  matched = 0;
replacement: ""
invariant: match-is-monotonic
seed: 2
events: 2098
