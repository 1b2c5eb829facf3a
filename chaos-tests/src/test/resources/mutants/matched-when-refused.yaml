what: A leader advances a follower's match index to include entries that the follower rejected.
file: dev/longhaul/raft/Following.java
snippet: |-
  return refusal(Math.max(state.log.firstIndexOf(term), state.commitIndex + 1), term, request);
replacement: |-
  matched = Math.max(matched, prevLogIndex);
              return refusal(Math.max(state.log.firstIndexOf(term), state.commitIndex + 1), term, request);
invariant: match-is-monotonic
seed: 17
events: 2856
