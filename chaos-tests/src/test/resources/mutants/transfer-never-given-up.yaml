what: A leader never aborts a leadership transfer that does not complete.
file: dev/longhaul/raft/Transfer.java
snippet: |-
  state.now >= handover.until()
replacement: |-
  false
invariant: deadline-lies-ahead
seed: 12
events: 4031
