what: A candidate increments its term without waiting for its pre-votes.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (asking.votes().isMajority()) {
              campaign(false);
          }
replacement: |-
  campaign(false);
invariant: asked-first
seed: 1
events: 117
