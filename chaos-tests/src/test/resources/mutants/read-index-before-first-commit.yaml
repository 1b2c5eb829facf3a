what: A new leader serves ReadIndex reads before it has committed an entry in its term (etcd issue 7331).
file: dev/longhaul/raft/Reads.java
snippet: |-
  Math.max(state.commitIndex, leadership.firstIndex())
replacement: |-
  state.commitIndex
invariant: acknowledged-is-committed
seed: 5
events: 2226
