what: A snapshot includes changes that were applied after the snapshot began.
file: dev/longhaul/chaos/simulation/Node.java
snippet: |-
  arrived(new SimDisk.Stored(snapshot, content));
replacement: |-
  arrived(new SimDisk.Stored(snapshot, requests.machine().save()));
invariant: snapshot-equals-log
seed: 1000000000001
events: 3042
