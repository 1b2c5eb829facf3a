what: A leader answers a client once the entry is committed, before applying it.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  waiting.peekFirst().index() <= state.lastApplied
replacement: |-
  waiting.peekFirst().index() <= state.commitIndex
invariant: acknowledged-is-committed
seed: 3
events: 184
