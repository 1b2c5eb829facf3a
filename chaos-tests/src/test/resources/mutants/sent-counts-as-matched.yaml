what: A leader treats any successful reply as a match for everything that it has sent to that follower.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.matched(reply.matchIndex(), state.now);
replacement: |-
  progress.matched(progress.nextIndex() - 1, state.now);
invariant: window-is-kept
seed: 1
events: 558
