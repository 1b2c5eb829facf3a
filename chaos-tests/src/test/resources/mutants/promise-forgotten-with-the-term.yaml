what: A follower votes as soon as it learns of a higher term, although a leader's read lease still relies on that follower not voting.
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  state.options.lease() > 0 && state.now < state.promisedUntil
replacement: |-
  state.options.lease() < 0 && state.now < state.promisedUntil
invariant: leader-is-kept
seed: 13
events: 625
