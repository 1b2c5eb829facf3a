what: A node tells other nodes about a change of its state before that change is durable.
file: dev/longhaul/paxos/TestNode.java
snippet: |-
  written.add(output);
replacement: |-
  output.send().forEach(this::send);
  written.add(output);
invariant: told-is-durable
seed: 0
