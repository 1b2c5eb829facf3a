what: When a client retries a command within its session, a node applies the command a second time.
file: dev/longhaul/raft/Sessions.java
snippet: |-
  if (known != null) {
replacement: |-
  if (known != null && known == null) {
invariant: applied-once
seed: 2
events: 3344
