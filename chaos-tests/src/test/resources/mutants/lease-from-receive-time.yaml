what: A leader starts its lease when the reply arrives instead of when it sent the request.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.followed(reply.sentAt());
replacement: |-
  progress.followed(state.now);
invariant: lease-is-promised
seed: 1000000000026
events: 2116
