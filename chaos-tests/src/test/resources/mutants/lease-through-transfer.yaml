what: A leader keeps serving lease reads during a leadership transfer.
file: dev/longhaul/raft/Lease.java
snippet: |-
  !leadership.wasToEnd()
replacement: |-
  true
invariant: lease-is-promised
seed: 146
events: 649
