what: A follower starts an election although it receives heartbeats.
file: dev/longhaul/raft/Following.java
snippet: |-
  transitions.contacted();
replacement: ""
invariant: election-timer
seed: 1
events: 475
