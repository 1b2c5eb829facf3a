what: A pre-vote makes a node forget the real vote that it cast in the current term (canonical/raft issue 196).
file: dev/longhaul/raft/Voting.java
snippet: |-
  long term = voteGranted ?
replacement: |-
  if (voteGranted) {
              state.votedFor = Optional.empty();
          }
          long term = voteGranted ?
invariant: one-vote
seed: 1
events: 270
