what: All nodes use the same election timeout.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  random.nextLong(spread + 1)
replacement: |-
  spread / 2
invariant: election-timer
seed: 13
events: 2863
