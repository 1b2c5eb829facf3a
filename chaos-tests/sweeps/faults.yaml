# Measures each fault with and without protections. Run: longhaul sweep chaos-tests/sweeps/faults.yaml
title: Faults with and without protections, for five nodes on three continents
worlds:
  - {world: us-eu-ap, name: us-us-eu-eu-ap, nodes: [us-east-1, us-east-1, eu-west-1, eu-west-1, ap-northeast-1]}
timeouts: [400-600, 800-1200]
protection: [all, none]
faults:
  # These faults always remove the leader.
  - kill
  - pause
  - power-cut
  - region-loss
  - deaf
  # These faults may or may not cause an election.
  - bridge
  - flapping
  - {fault: slow, delay: [100 ms, 300 ms, 1 s], for: 10 s}
  - {fault: cut-off, target: follower, for: 10 s}
  - {fault: clock-rate, factor: [0.5, 2], target: follower, for: 30 s}
failovers: {most: 400}
