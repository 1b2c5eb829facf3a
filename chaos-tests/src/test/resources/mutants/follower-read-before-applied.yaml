what: A follower serves a read before it has applied up to the leader's commit index.
file: dev/longhaul/raft/ReadRequests.java
snippet: |-
  settled.peekFirst().readIndex() <= state.lastApplied
replacement: |-
  settled.peekFirst().readIndex() <= Long.MAX_VALUE
invariant: acknowledged-is-committed
seed: 5
events: 2226
