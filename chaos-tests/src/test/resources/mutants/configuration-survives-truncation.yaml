what: A node keeps using a membership change after the change's log entry has been truncated.
file: dev/longhaul/raft/Membership.java
snippet: |-
  while (placed.size() > 1 &&
replacement: |-
  while (placed.size() > 1000 &&
invariant: one-change-at-a-time
seed: 510
events: 5113
