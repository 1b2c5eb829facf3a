what: Each failed election doubles the adaptive election timeout, without an upper limit.
file: dev/longhaul/raft/ElectionTimeouts.java
snippet: |-
  atLeast(Math.min(2 * min, options.electionTimeoutMin()), Math.min(2 * max, options.electionTimeoutMax()))
replacement: |-
  atLeast(2 * min, 2 * max)
invariant: last-contact
seed: 2
events: 1082
