what: A leader answers a client only after applying the entry that follows the client's entry.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  waiting.peekFirst().index() <= state.lastApplied
replacement: |-
  waiting.peekFirst().index() < state.lastApplied
invariant: requests-are-answered
seed: 1
events: 779
