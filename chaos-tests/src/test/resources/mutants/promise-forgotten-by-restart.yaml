what: A restarted node votes immediately, although a leader's lease may still depend on that node.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  if (state.currentTerm > 0) {
replacement: |-
  if (state.currentTerm < 0) {
invariant: leader-is-kept
seed: 1000000000001
events: 1449
