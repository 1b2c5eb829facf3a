what: A leader does not step down when a reply has a higher term.
file: dev/longhaul/raft/Replication.java
snippet: |-
  transitions.observeTerm(reply.term());
          Leadership leadership = state.leadership();
          Progress progress = leadership == null ? null : leadership.progress(follower);
          if (progress == null ||
replacement: |-
  Leadership leadership = state.leadership();
          Progress progress = leadership == null ? null : leadership.progress(follower);
          if (progress == null ||
invariant: later-term-is-adopted
seed: 17
events: 768
