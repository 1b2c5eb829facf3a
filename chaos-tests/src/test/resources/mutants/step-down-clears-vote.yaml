what: A candidate forgets its vote when it discovers the term's leader (microsoft/CCF pull request 8094).
file: dev/longhaul/raft/Transitions.java
snippet: |-
  setLeader(leader);
          if (led) {
replacement: |-
  setLeader(leader);
          if (term == state.currentTerm && !(state.votedFor.equals(leader))) {
              state.votedFor = Optional.empty();
          }
          if (led) {
invariant: promises-are-durable
seed: 1
events: 198
