what: Who was refused rests for good.
file: dev/longhaul/paxos/Proposing.java
snippet: |-
  state.now + 1 + state.random.nextLong(longest)
replacement: |-
  Long.MAX_VALUE
invariant: reads-are-answered
seed: 6
