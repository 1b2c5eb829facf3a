what: Voters reject the target of a leadership transfer because they are still in contact with the old leader (leader stickiness).
file: dev/longhaul/raft/Voting.java
snippet: |-
  !request.transfer() && stickiness
replacement: |-
  stickiness
invariant: later-term-is-adopted
seed: 5
events: 1178
