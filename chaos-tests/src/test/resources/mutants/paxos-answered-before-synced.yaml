what: A node answers a client before the result is durable.
file: dev/longhaul/chaos/simulator/PaxosNode.java
snippet: |-
  afterSync.addLast(new Held(disk.lastWrite(), out));
replacement: |-
  out.replies().forEach(requests::reply);
  afterSync.addLast(new Held(disk.lastWrite(), out));
invariant: linearizable
seed: 1000000000000087
events: 962
