what: A node uses the initial membership and ignores membership changes in its log.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  if (state.membership.append(entry)) {
replacement: |-
  if (entry.index() < 0 && state.membership.append(entry)) {
invariant: one-change-at-a-time
seed: 10
events: 13889
