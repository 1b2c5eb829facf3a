what: A leader puts all pending entries into one message, whatever their size.
file: dev/longhaul/raft/Log.java
snippet: |-
  while (last < lastIndex() && bytes + weight(last + 1) <= maxBytes) {
replacement: |-
  while (last < lastIndex()) {
invariant: window-is-kept
seed: 50
events: 192
