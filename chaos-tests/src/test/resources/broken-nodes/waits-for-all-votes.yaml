what: A candidate needs every vote instead of a quorum. The node also skips its JVM warm-up, which could not finish with this bug.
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
verdict: UNFIT
