what: An acceptor keeps its promise only in memory.
file: dev/longhaul/paxos/Outbox.java
snippet: |-
  held.put(key.key, key.held);
replacement: |-
  held.put(key.key, new Held(key.held.instance(), key.held.value(), key.held.accepted().ballot(), key.held.accepted()));
invariant: told-is-durable
seed: 0
