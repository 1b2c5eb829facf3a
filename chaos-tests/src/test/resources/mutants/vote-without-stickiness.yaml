what: A node grants votes while it is in contact with a leader (thesis 4.2.3).
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean refused = !request.transfer() && stickiness.refuses(candidate);
replacement: |-
  boolean refused = false;
invariant: leader-is-kept
seed: 16
events: 1628
