# The build runs this to learn which classes a sweep loads.
title: Rehearsal
worlds:
  - {nodes: 3, roundTrip: [1 ms, 20 ms]}
timeouts: [150-300, 300-600]
faults: kill
failovers: {most: 3, least: 3}
