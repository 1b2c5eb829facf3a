title: One noisy site
nodes: [a, b, c]
roundTrips: {a: {b: 10, c: 12}, b: {c: 14}}
local: {roundTrip: 0.3, source: assumed}
source: assumed
disturbances: [{kind: pause, sites: [c], length: 900ms, perDay: 2}]
