what: Every candidate claims that its election is a leadership transfer.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  state.log.lastTerm(),
                  transfer);
replacement: |-
  state.log.lastTerm(),
                  true);
invariant: transfer-is-ordered
seed: 1
events: 175
