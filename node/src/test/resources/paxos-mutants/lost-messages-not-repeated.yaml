what: A proposer never retransmits, and waits forever for lost replies.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  if (key.hasWork()) {
              ask(key);
replacement: |-
  if (key.hasWork()) {
              key.repeatsAt = Long.MAX_VALUE;
invariant: reads-are-answered
seed: 3
