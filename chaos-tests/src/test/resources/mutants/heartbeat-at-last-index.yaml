what: Heartbeats carry the leader's last log index instead of the follower's match index.
file: dev/longhaul/raft/Replication.java
snippet: |-
  send(follower, follower.matchIndex(), SmallList.none(), state.now);
replacement: |-
  send(follower, state.log.lastIndex(), SmallList.none(), state.now);
invariant: match-is-monotonic
seed: 1
events: 492
