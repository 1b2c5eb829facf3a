# hashicorp/vault#26580: the active node's host loses its network, so its connections stay open and go silent.
title: The leader fails without closing its connections
world: worlds/three-zones-and-office.yaml
timeouts: 900-1900/100
workload: {puts: 1, rate: 20, timeout: 5s}
seed: 1
schedule:
  - {at: 5s, fault: region_loss, target: leader, for: 30s}
  # For comparison, kill only the process. Its host then closes the connections.
  - {at: 45s, fault: kill, target: leader, for: 30s}
length: 80s
