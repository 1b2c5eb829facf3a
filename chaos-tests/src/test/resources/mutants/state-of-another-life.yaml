what: A restarted node keeps the state machine that it had before the restart.
file: dev/longhaul/chaos/simulation/SimulatedRest.java
snippet: |-
  private final KeyValueStore machine = new KeyValueStore();
replacement: |-
  private static final KeyValueStore machine = new KeyValueStore();
invariant: linearizable
seed: 1
events: 4398
