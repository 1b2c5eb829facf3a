what: A node does not reply to a pre-vote request from an old term (etcd issue 8243).
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !stickiness.refuses(candidate)
replacement: |-
  if (request.term() < state.currentTerm) {
              return;
          }
          boolean voteGranted = !stickiness.refuses(candidate)
invariant: votes-are-given
seed: 1
events: 3113
