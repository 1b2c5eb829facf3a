what: A node treats a delayed reply to an earlier request as a reply to the current one.
file: dev/longhaul/paxos/Acceptance.java
snippet: |-
  message.answer() == key.question
replacement: |-
  key.question != 0
invariant: answers-are-new
seed: 202
