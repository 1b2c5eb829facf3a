what: A leader serves reads from its own state without contacting a quorum.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
replacement: |-
  if (state.leadership() == null) {
      requests.refuse(read.request());
  } else {
      out.reply(new Reply.Done(read.request(), state.lastApplied));
  }
invariant: acknowledged-is-committed
seed: 7
events: 3909
