what: While a quorum answers its heartbeats, a leader serves reads from its own state, even before it has committed an entry in its term.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
replacement: |-
  Leadership leading = state.leadership();
              if (leading != null && state.now - leading.acknowledgedByMajorityAt() < state.options.electionTimeoutMin()) {
                  out.reply(new Reply.Done(read.request(), state.lastApplied));
              } else {
                  append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
              }
invariant: acknowledged-is-committed
seed: 7
events: 3909
