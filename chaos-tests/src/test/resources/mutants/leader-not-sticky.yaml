what: A leader that is in contact with a quorum grants its vote to another node.
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  leadership.acknowledgedByMajorityAt()
replacement: |-
  Long.MIN_VALUE / 2
invariant: leader-is-kept
seed: 12
events: 487
