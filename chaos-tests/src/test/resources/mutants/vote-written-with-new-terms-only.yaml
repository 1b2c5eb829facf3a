what: A node writes its vote to disk only if its term changed in the same step.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  boolean sameTermAndVote = written.currentTerm() == state.currentTerm
                  && (written.votedFor() == state.votedFor || written.votedFor().equals(state.votedFor));
replacement: |-
  boolean sameTermAndVote = written.currentTerm() == state.currentTerm;
invariant: promises-are-durable
seed: 1
events: 2912
