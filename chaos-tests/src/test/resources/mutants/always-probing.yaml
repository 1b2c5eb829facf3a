what: A leader never pipelines entries and always waits for a reply.
file: dev/longhaul/raft/Progress.java
snippet: |-
  probing = false;
replacement: ""
invariant: window-is-kept
seed: 30
events: 652
