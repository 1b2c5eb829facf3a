what: In last-contact mode (the rule of hashicorp/raft), a follower grants votes once the minimum election timeout has passed, instead of waiting for its own timer to expire.
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  leadership == null && state.options.electionTimer() == ElectionTimer.LAST_CONTACT
replacement: |-
  leadership == null && state.now < 0
invariant: leader-is-kept
seed: 26
events: 2430
