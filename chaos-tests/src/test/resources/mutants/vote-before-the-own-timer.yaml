what: With the last-contact timer, a follower votes after the minimum election timeout, before its own timer has expired.
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  leadership == null && state.options.electionTimer() == ElectionTimer.LAST_CONTACT
replacement: |-
  leadership == null && state.now < 0
invariant: leader-is-kept
seed: 4000000000001
events: 1368
