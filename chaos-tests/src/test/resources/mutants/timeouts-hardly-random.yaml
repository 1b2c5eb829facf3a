what: Election timeouts come only from the lowest quarter of their range.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  random.nextLong(spread + 1)
replacement: |-
  random.nextLong(spread / 4 + 1)
invariant: election-timer
seed: 13
events: 2278
