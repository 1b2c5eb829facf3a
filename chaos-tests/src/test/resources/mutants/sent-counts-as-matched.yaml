what: After any successful reply from a follower, a leader assumes that the follower has every entry sent so far.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.matched(reply.matchIndex(), state.now);
replacement: |-
  progress.matched(progress.nextIndex() - 1, state.now);
invariant: window-is-kept
seed: 1
events: 565
