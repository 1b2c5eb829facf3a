what: A node tells a client that its write was rejected, although the entry may still be committed.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  out.reply(new Reply.Unknown(one.request(), state.leader));
replacement: |-
  out.reply(new Reply.NotLeader(one.request(), state.leader));
invariant: refused-is-not-done
seed: 1
events: 2425
