what: A leader omits the first entry when it retransmits lost entries.
file: dev/longhaul/raft/Progress.java
snippet: |-
  long firstIndex = inFlight.peekFirst().firstIndex();
replacement: |-
  long firstIndex = inFlight.peekFirst().firstIndex() + 1;
invariant: window-is-kept
seed: 1
events: 565
