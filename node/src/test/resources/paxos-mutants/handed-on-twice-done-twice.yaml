what: An operation that comes twice from another server is done twice.
file: dev/longhaul/paxos/HandingOn.java
snippet: |-
  if (message.number() > last) {
replacement: |-
  if (message.number() > 0) {
invariant: refused-is-not-done
seed: 0
