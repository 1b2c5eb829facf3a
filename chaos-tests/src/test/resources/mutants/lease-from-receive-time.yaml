what: A leader counts its read lease from the time a follower's reply arrives, instead of from the time it sent the request.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.followed(reply.sentAt());
replacement: |-
  progress.followed(state.now);
invariant: lease-is-promised
seed: 146
events: 2334
