what: A node tells other nodes about a change of its state before that change is durable.
file: dev/longhaul/chaos/simulator/PaxosNode.java
snippet: |-
  afterSync.addLast(new Held(disk.lastWrite(), out));
replacement: |-
  out.send().forEach(envelope -> simulation.leaves(this, envelope));
  afterSync.addLast(new Held(disk.lastWrite(), out));
invariant: told-is-durable
seed: 1000000000000000
events: 71
