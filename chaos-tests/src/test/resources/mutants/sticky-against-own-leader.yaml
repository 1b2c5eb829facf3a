what: A follower rejects a pre-vote request from its own leader (hashicorp/raft issue 606).
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  !state.leader.get().equals(candidate) && 
replacement: ""
invariant: votes-are-given
seed: 5
events: 2672
