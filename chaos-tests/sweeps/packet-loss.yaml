# The simulated row of "Elections under packet loss" in docs/accuracy.md.
title: Elections under packet loss, with etcd's default timers
topologies: [{nodes: 3, roundTrip: 18 ms, like: us-eu-ap}]
timeouts: [900-1900/100]
faults: [{fault: loss, rate: [3%, 10%, 15%, 20%, 30%], for: 60 s}]
failovers: {most: 500, least: 500}
