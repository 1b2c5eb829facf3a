what: A proposer that gets no replies proposes a different value with the same ballot.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  if (key.hasWork()) {
              ask(key);
replacement: |-
  if (key.hasWork() && key.accepting) {
              accept(key, value(key, batch(key)));
          } else if (key.hasWork()) {
              ask(key);
invariant: one-value-per-ballot
seed: 0
