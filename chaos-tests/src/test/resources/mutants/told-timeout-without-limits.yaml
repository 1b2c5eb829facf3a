what: The adaptive election timeout has no lower limit.
file: dev/longhaul/raft/ElectionTimeouts.java
snippet: |-
  Math.max(least(options), Math.min(most(options), timeout))
replacement: |-
  Math.min(most(options), timeout)
invariant: election-timer
seed: 1
events: 3250
