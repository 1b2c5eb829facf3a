what: A leader does not send a new entry to a follower until that follower next replies to a heartbeat.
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
