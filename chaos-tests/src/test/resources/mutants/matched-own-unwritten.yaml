what: A leader counts its own entries toward the quorum before they are durable.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  leadership.matchedByMajority(state.durability.durableIndex())
replacement: |-
  leadership.matchedByMajority(state.log.lastIndex())
invariant: voters-decide
seed: 9
events: 386
