what: A node serves a read from replies to a request that it sent before the read arrived.
file: dev/longhaul/paxos/Asking.java
snippet: |-
  one.arrival > key.lastAsked || 
replacement: ""
invariant: answers-are-new
seed: 93
