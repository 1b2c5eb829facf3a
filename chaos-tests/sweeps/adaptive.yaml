# Compares adaptive and fixed election timeouts. Run: longhaul sweep chaos-tests/sweeps/adaptive.yaml
title: Adaptive and fixed election timeouts
worlds: [single-zone, three-az, us-eu-ap, {nodes: 5, roundTrip: 100 ms}]
timeouts: [150-300, 800-1200, 1000-2000, 1000-2000/100, adaptive]
faults:
  - kill
  - cut-off
  # Abruptly triples the leader's link latency: +100 ms on 50 ms links, or +150 ms between continents.
  - {fault: slow, delay: [100 ms, 150 ms], target: leader, links: around, for: 10 s}
failovers: {most: 1000}
quiet: {most: 4 d}
