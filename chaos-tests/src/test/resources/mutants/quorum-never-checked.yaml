what: A leader without a quorum never steps down, although CheckQuorum is enabled.
file: dev/longhaul/raft/CheckQuorum.java
snippet: |-
  if (!state.options.checkQuorum() || state.voters == 1 && state.votes) {
replacement: |-
  if (state.id.value() >= 0) {
invariant: quorum-keeps-leader
seed: 2
events: 208
