what: A leader serves reads from its own state, bypassing the log.
file: dev/longhaul/chaos/simulator/SimulatedRest.java
snippet: |-
  if (get.stale()) {
replacement: |-
  if (get.stale() || leads()) {
invariant: linearizable
seed: 1
events: 4064
