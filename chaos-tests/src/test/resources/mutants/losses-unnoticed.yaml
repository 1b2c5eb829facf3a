what: A leader never retransmits lost entries.
file: dev/longhaul/raft/Progress.java
snippet: |-
  return !inFlight.isEmpty() && answeredSentAt - inFlight.peekFirst().sentAt() >= heartbeat << losses;
replacement: |-
  return false;
invariant: window-is-kept
seed: 1
events: 565
