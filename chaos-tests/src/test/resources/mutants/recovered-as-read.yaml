what: A restarted node treats everything that it reads from disk as durable, including data whose sync failed before the restart.
file: dev/longhaul/chaos/simulator/Node.java
snippet: |-
  disk.writeAnew();
replacement: |-
  ;
invariant: promises-are-durable
seed: 5
events: 1317
