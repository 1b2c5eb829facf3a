what: A candidate needs every vote instead of a quorum.
file: dev/longhaul/raft/Votes.java
snippet: |-
  Quorum.majority(members)
replacement: |-
  members
invariant: majority-elects
seed: 1
events: 175
