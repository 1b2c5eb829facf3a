what: A deposed leader never answers its pending client requests.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  requests.leadershipLost();
replacement: ""
invariant: requests-are-answered
seed: 2
events: 1683
