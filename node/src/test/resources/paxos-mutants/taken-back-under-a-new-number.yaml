what: After an unanswered forward, a node retries the operation with a new ID.
file: dev/longhaul/paxos/HandingOn.java
snippet: |-
  one.handedTo = Optional.empty();
                  state
replacement: |-
  one.handedTo = Optional.empty();
                  one.number = 0;
                  state
invariant: applied-once
seed: 0
