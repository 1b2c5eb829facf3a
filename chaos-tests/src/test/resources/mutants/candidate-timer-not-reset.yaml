what: A node does not reset its election timer when it becomes a candidate.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  become(new RoleState.Candidate(votes, state.durability.nextSequence()));
          setLeader(Optional.empty());
          resetElectionTimer();
replacement: |-
  become(new RoleState.Candidate(votes, state.durability.nextSequence()));
          setLeader(Optional.empty());
invariant: election-timer
seed: 1
events: 175
