what: A leader keeps one more message in flight than its window allows.
file: dev/longhaul/raft/Progress.java
snippet: |-
  inFlight.size() < (probing
replacement: |-
  inFlight.size() <= (probing
invariant: window-is-kept
seed: 1
events: 506
