what: A restarted node votes immediately, although a leader's read lease may still rely on that node not voting.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  if (state.currentTerm > 0) {
replacement: |-
  if (state.currentTerm < 0) {
invariant: leader-is-kept
seed: 13
events: 625
