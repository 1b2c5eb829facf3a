what: A node rejects a conditional write based on its own state, without contacting a quorum.
file: dev/longhaul/paxos/PaxosServer.java
snippet: |-
  asking.begin(key);
replacement: |-
  if (key.waiting.stream().anyMatch(one -> one.isRead)) {
      asking.begin(key);
  } else {
      key.lastAsked = state.lastArrival();
      asking.answer(key);
  }
invariant: answers-are-new
seed: 0
