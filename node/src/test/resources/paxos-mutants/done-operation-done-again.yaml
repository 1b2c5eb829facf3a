what: A node repeats an operation that another node has already completed, because the result has not arrived yet.
file: dev/longhaul/paxos/Waiting.java
snippet: |-
  handedTo.isEmpty() && !done
replacement: |-
  handedTo.isEmpty()
invariant: applied-once
seed: 0
