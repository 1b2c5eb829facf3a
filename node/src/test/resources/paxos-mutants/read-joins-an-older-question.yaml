what: To answer a read, a node reuses a query that it sent before the read arrived, instead of querying the other nodes again.
file: dev/longhaul/paxos/Asking.java
snippet: |-
  one.arrival > key.lastAsked || 
replacement: ""
invariant: answers-are-new
seed: 93
