what: A restarted node does not treat its recovered log as durable.
file: dev/longhaul/raft/ServerState.java
snippet: |-
  new Durability(log.lastIndex())
replacement: |-
  new Durability(0)
invariant: commit-is-prompt
seed: 5
events: 333
