title: S
worlds: [us-eu-ap]
timeouts: [800-1200]
faults: [kill]
failovers: {most: 5}
