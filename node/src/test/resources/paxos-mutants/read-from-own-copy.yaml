what: A node serves reads from its own state without contacting a quorum.
file: dev/longhaul/paxos/PaxosServer.java
snippet: |-
  asking.begin(key);
replacement: |-
  key.lastAsked = state.lastArrival();
  asking.answer(key);
invariant: answers-are-new
seed: 0
