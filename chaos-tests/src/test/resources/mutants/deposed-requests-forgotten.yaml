what: A deposed leader never answers its pending client requests.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  requests.leadershipLost();
replacement: ""
invariant: requests-are-answered
seed: 1
events: 2425
