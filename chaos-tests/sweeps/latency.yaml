# Ten timeouts by ten RTTs, with 1,000 leader kills each. Run: longhaul sweep chaos-tests/sweeps/latency.yaml
title: Election timeouts by RTT
worlds:
  - {nodes: 3, roundTrip: [1 ms, 2 ms, 5 ms, 10 ms, 20 ms, 40 ms, 60 ms, 80 ms, 120 ms, 160 ms]}
timeouts: [100-200, 150-300, 200-400, 300-600, 400-800, 500-1000, 700-1400, 1000-2000, 1500-3000, 2000-4000]
faults: kill
failovers: {most: 1000, least: 1000}
