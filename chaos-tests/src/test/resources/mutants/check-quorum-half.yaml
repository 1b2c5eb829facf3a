what: CheckQuorum makes a leader step down after only three quarters of the minimum election timeout.
file: dev/longhaul/raft/CheckQuorum.java
snippet: |-
  state.timeouts.min()
replacement: |-
  state.timeouts.min() * 3 / 4
invariant: quorum-keeps-leader
seed: 2
events: 454
