what: A node sends its vote before the vote is durable (thesis 3.8).
file: dev/longhaul/raft/Voting.java
snippet: |-
  out.sendAfterWrite(candidate,
replacement: |-
  out.send(candidate,
invariant: votes-are-given
seed: 1
events: 197
