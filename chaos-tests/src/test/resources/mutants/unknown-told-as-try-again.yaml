what: A node tells a client to retry elsewhere, although the entry may still be committed.
file: dev/longhaul/chaos/simulator/SimulatedRest.java
snippet: |-
  } else if (reply instanceof Reply.Unknown) {
              answer(reply.request(), Kind.UNKNOWN);
replacement: |-
  } else if (reply instanceof Reply.Unknown) {
              answer(reply.request(), Kind.NOT_LEADER);
invariant: linearizable
seed: 9
events: 4785
