# Finds the election timeouts that work in each topology. Run: longhaul sweep chaos-tests/sweeps/example.yaml
title: Election timeouts by topology, with three protection settings

worlds:
  - single-zone
  - us-eu-ap
  - {world: us-eu-ap, name: us-us-eu-eu-ap, nodes: [us-east-1, us-east-1, eu-west-1, eu-west-1, ap-northeast-1]}
  - {roundTrip: [20 ms, 100 ms], nodes: 3, like: us-eu-ap}

timeouts: [150-300, 400-600, 800-1200]      # MIN-MAX in ms
heartbeat: [0.5, 50 ms]                     # a fraction of MIN, or a duration

protection: [all, prevote, none]

faults: [kill, cut-off]
failovers: {least: 100, most: 1000, precision: 5 %, of: median}
quiet: {most: 4 d, elections: 400}
writes: {windows: 1}
