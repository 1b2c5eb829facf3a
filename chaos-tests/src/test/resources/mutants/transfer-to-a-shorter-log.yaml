what: A leader transfers leadership to a node that has not caught up.
file: dev/longhaul/raft/Transfer.java
snippet: |-
  (handover.target()).matchIndex() == state.log.lastIndex()
replacement: |-
  (handover.target()).matchIndex() >= 0
invariant: transfer-is-ordered
seed: 13
events: 1891
