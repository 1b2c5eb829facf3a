what: A node adopts the term of a vote request that it rejects because of leader stickiness.
file: dev/longhaul/raft/Voting.java
snippet: |-
  if (refused && request.term() > state.currentTerm) {
              return;
          }
replacement: ""
invariant: leader-is-kept
seed: 16
events: 1628
