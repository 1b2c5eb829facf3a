what: A restarted node treats the data that it reads back as durable, although syncing that data had failed.
file: dev/longhaul/chaos/simulation/Node.java
snippet: |-
  disk.writeAnew();
replacement: |-
  ;
invariant: promises-are-durable
seed: 4000000000025
events: 1539
