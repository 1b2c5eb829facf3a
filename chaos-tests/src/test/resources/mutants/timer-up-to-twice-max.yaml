what: Election timeouts come from a range twice as wide as configured, and can exceed the maximum.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  random.nextLong(spread + 1)
replacement: |-
  2 * random.nextLong(spread + 1)
invariant: last-contact
seed: 2
events: 18
