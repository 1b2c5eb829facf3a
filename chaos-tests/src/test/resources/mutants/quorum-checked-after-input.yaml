what: After a long pause, a leader processes queued replies before CheckQuorum and so stays leader.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  checkQuorum.stepDownIfDue();
          take(input);
replacement: |-
  take(input);
          checkQuorum.stepDownIfDue();
invariant: quorum-keeps-leader
seed: 4
events: 677
