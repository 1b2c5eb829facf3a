what: A follower that is missing entries asks the leader to resend from one entry too early.
file: dev/longhaul/raft/Following.java
snippet: |-
  return refusal(state.log.lastIndex() + 1, 0, request);
replacement: |-
  return refusal(state.log.lastIndex(), 0, request);
invariant: conflict-is-skipped
seed: 1
events: 2226
