what: A rejected proposer never retries.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  state.now + 1 + state.random.nextLong(longest)
replacement: |-
  Long.MAX_VALUE
invariant: reads-are-answered
seed: 6
