what: A node executes a forwarded operation twice if the message is duplicated.
file: dev/longhaul/paxos/HandingOn.java
snippet: |-
  if (message.number() > last) {
replacement: |-
  if (message.number() > 0) {
invariant: refused-is-not-done
seed: 0
