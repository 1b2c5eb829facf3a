what: A leader changes the membership before it has committed an entry in its term (Ongaro, raft-dev 2015).
file: dev/longhaul/raft/MembershipChange.java
snippet: |-
  state.commitIndex < leadership.firstIndex()
replacement: |-
  state.commitIndex < 0
invariant: one-change-at-a-time
seed: 21
events: 300
