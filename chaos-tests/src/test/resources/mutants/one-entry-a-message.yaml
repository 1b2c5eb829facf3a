what: A leader sends only one entry per message, even when the entries are small.
file: dev/longhaul/raft/Log.java
snippet: |-
  <= maxBytes
replacement: |-
  <= 0
invariant: window-is-kept
seed: 1
events: 565
