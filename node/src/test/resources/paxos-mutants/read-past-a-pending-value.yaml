what: A node answers a read with an old value, although a quorum has accepted a newer value.
file: dev/longhaul/paxos/Asking.java
snippet: |-
  answer.instance() < key.held.instance() || answer.accepted().isNone()
replacement: |-
  true
invariant: answers-are-new
seed: 108
