what: A leader keeps serving lease reads during a leadership transfer.
file: dev/longhaul/raft/Lease.java
snippet: |-
  !leadership.wasToEnd()
replacement: |-
  true
invariant: lease-is-promised
seed: 1000000000006
events: 4368
