what: A follower reports the match index of the latest message, even if an earlier message confirmed a higher index.
file: dev/longhaul/raft/Following.java
snippet: |-
  matched = Math.max(matched, prevLogIndex + request.entries().size());
replacement: |-
  matched = prevLogIndex + request.entries().size();
invariant: match-is-monotonic
seed: 1
events: 563
