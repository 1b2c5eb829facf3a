what: A witness keeps rejecting candidates after its timer has found the leader unresponsive.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  holdToNobody();
              transitions
replacement: |-
  transitions
invariant: last-contact
seed: 4000000000001
events: 1364
