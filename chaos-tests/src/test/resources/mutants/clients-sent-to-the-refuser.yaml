what: A non-leader redirects clients to itself.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  state.leadership() == null ? state.leader : Optional.empty()
replacement: |-
  Optional.of(state.id)
invariant: leader-is-known
seed: 1
events: 2425
