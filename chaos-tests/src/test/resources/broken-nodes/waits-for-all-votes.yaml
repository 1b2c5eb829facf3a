what: A candidate needs every vote instead of a quorum. The node's JVM warm-up is turned off, because the bug would keep the warm-up from finishing.
changes:
  - file: dev/longhaul/raft/Votes.java
    snippet: |-
      Quorum.majority(members)
    replacement: |-
      members
  - file: dev/longhaul/node/Rehearsal.java
    snippet: |-
      static final int ROUNDS = 26;
    replacement: |-
      static final int ROUNDS = 0;
trial: kill
verdict: FAIL
