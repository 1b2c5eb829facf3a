what: A leader's lease outlasts the period in which its followers refuse other candidates.
file: dev/longhaul/raft/Lease.java
snippet: |-
  + state.options.lease()
replacement: |-
  + 2 * state.options.electionTimeoutMin()
invariant: lease-is-promised
seed: 30
events: 4065
