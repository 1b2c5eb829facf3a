what: A node does not reply to a leader from an old term (etcd pull request 5468).
file: dev/longhaul/raft/Following.java
snippet: |-
  out.sendAfterWrite(leader, refusal(0, 0, request));
replacement: ""
invariant: old-leader-is-told
seed: 5
events: 1177
