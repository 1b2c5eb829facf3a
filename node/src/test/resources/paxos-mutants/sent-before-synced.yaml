what: A node sends messages before the state that they report is durable.
file: dev/longhaul/paxos/TestNode.java
snippet: |-
  written.add(output);
replacement: |-
  output.send().forEach(this::send);
  written.add(output);
invariant: told-is-durable
seed: 0
