what: A new leader initializes each follower's next index one entry too low.
file: dev/longhaul/raft/Leadership.java
snippet: |-
  reconfigure(state, firstIndex);
replacement: |-
  reconfigure(state, Math.max(1, state.log.lastIndex()));
invariant: term-begins-with-entry
seed: 1
events: 2117
