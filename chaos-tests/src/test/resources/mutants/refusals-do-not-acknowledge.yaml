what: A leader's CheckQuorum does not count a follower as reachable when the follower replies with a rejection.
file: dev/longhaul/raft/Replication.java
snippet: |-
  leadership.acknowledged(progress, state.now);
          if (reply.success()) {
replacement: |-
  if (reply.success()) {
              leadership.acknowledged(progress, state.now);
invariant: quorum-keeps-leader
seed: 17
events: 2858
