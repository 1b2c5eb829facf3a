what: A leader stays in office after its own removal is committed (etcd issue 11038).
file: dev/longhaul/raft/MembershipChange.java
snippet: |-
  : !state.mayLead &&
replacement: |-
  : state.id == null &&
invariant: members-lead
seed: 9
events: 505
