what: When a node forwards an operation to another node and gets no reply, it retries the operation under a new ID.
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
