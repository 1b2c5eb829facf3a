what: A leader serves ReadIndex reads without confirming its leadership.
file: dev/longhaul/raft/Reads.java
snippet: |-
  questions.peekFirst().round() <= answered
replacement: |-
  questions.peekFirst().round() <= Long.MAX_VALUE
invariant: acknowledged-is-committed
seed: 67
events: 1726
