what: After a long pause, a leader processes old queued replies before it runs CheckQuorum, and so fails to step down.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  checkQuorum.stepDownIfDue();
          take(input);
replacement: |-
  take(input);
          checkQuorum.stepDownIfDue();
invariant: window-is-kept
seed: 50
events: 15127
