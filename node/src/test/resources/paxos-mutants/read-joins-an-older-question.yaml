what: A node answers a read using replies to a query that it sent to the other nodes before the read arrived.
file: dev/longhaul/paxos/Asking.java
snippet: |-
  one.arrival > key.lastAsked || 
replacement: ""
invariant: answers-are-new
seed: 93
