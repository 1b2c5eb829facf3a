what: A node uses PreVote even when PreVote is disabled.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (state.options.preVote()) {
replacement: |-
  if (state.now >= 0) {
invariant: asked-first
seed: 16
events: 629
