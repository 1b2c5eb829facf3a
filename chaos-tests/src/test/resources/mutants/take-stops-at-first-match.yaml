what: A follower that already has a message's first entry acknowledges the whole message without appending the rest.
file: dev/longhaul/raft/Following.java
snippet: |-
  continue;
replacement: |-
  break;
invariant: promises-are-durable
seed: 1
events: 631
