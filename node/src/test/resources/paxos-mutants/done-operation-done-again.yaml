what: A node repeats an operation that another node has completed and whose result is still in transit.
file: dev/longhaul/paxos/Waiting.java
snippet: |-
  handedTo.isEmpty() && !done
replacement: |-
  handedTo.isEmpty()
invariant: applied-once
seed: 0
