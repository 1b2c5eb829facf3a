what: A leader holds back a new entry until the next heartbeat reply.
file: dev/longhaul/raft/Replication.java
snippet: |-
  sendEntries(follower);
          }
          return index;
replacement: |-
  follower.votes();
          }
          return index;
invariant: term-begins-with-entry
seed: 1
events: 462
