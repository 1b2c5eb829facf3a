what: A leader commits entries from earlier terms by counting replicas (Figure 8).
file: dev/longhaul/raft/Commitment.java
snippet: |-
  if (index > state.commitIndex && state.log.term(index) == state.currentTerm) {
replacement: |-
  if (index > state.commitIndex) {
invariant: own-term-commits
seed: 1
events: 3065
