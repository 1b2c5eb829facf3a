what: A node that starts from a snapshot uses the initial membership.
file: dev/longhaul/raft/Membership.java
snippet: |-
  snapshot.configuration().length() == 0
replacement: |-
  snapshot.configuration().length() >= 0
invariant: one-change-at-a-time
seed: 10
events: 15667
