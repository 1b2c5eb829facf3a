what: A leader resends all unacknowledged entries with each new entry.
file: dev/longhaul/raft/Progress.java
snippet: |-
  inFlight.addLast(new InFlight(nextIndex, lastIndex, now));
          nextIndex = lastIndex + 1;
replacement: |-
  inFlight.addLast(new InFlight(nextIndex, lastIndex, now));
invariant: window-is-kept
seed: 30
events: 649
