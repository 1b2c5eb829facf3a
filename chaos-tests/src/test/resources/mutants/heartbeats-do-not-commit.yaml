what: A follower ignores the commit index in heartbeats.
file: dev/longhaul/raft/Following.java
snippet: |-
  commitment.learn(request.leaderCommit(), matched);
replacement: |-
  if (!request.entries().isEmpty()) {
              commitment.learn(request.leaderCommit(), matched);
          }
invariant: commit-is-prompt
seed: 1
events: 557
