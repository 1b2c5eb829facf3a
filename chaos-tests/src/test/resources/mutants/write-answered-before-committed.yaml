what: A leader acknowledges a write as soon as it appends the entry.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  waiting.addLast(new Waiting(index, request));
replacement: |-
  out.reply(new Reply.Done(request, index));
invariant: acknowledged-is-committed
seed: 1
events: 506
