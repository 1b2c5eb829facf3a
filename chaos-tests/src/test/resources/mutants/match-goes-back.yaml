what: A delayed reply lowers a follower's match index.
file: dev/longhaul/raft/Progress.java
snippet: |-
  if (index <= matchIndex) {
              return;
          }
          matchIndex = index;
replacement: |-
  matchIndex = index;
invariant: match-is-monotonic
seed: 1
events: 705
