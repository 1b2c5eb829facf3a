what: A pre-candidate keeps collecting pre-votes after it has voted for another node.
file: dev/longhaul/raft/Voting.java
snippet: |-
  transitions.becomeFollower(state.currentTerm, state.leader);
replacement: ""
invariant: leader-is-known
seed: 28
events: 4883
