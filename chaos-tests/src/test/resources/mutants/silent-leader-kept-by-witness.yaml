what: A witness (a voter that serves no clients) keeps rejecting candidates even after it has timed out waiting for the leader.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  holdToNobody();
              transitions
replacement: |-
  transitions
invariant: last-contact
seed: 8
events: 381
