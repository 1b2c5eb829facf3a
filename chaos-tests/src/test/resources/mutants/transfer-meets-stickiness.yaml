what: Voters apply leader stickiness to a leadership transfer.
file: dev/longhaul/raft/Voting.java
snippet: |-
  !request.transfer() && stickiness
replacement: |-
  stickiness
invariant: later-term-is-adopted
seed: 1000000000000
events: 417
