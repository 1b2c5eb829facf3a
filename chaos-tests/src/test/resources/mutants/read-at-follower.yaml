what: A follower serves reads from its own state.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
replacement: |-
  if (state.leadership() == null && state.leader.isPresent()) {
                  out.reply(new Reply.Done(read.request(), state.lastApplied));
              } else {
                  append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
              }
invariant: acknowledged-is-committed
seed: 90
events: 4172
