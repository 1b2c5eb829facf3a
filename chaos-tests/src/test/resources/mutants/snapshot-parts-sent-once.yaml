what: A leader does not retransmit a lost snapshot chunk.
file: dev/longhaul/raft/Snapshots.java
snippet: |-
  && follower.transfer().beginsAgain(state.now, 2 * state.options.electionTimeoutMax())
replacement: |-
  && state.now < 0
invariant: liveness
seed: 10
events: 29952
