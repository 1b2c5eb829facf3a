title: A short outage
nodes: [a, b, c]
matrix: {file: gaps.txt, from: a, interval: 1s}
roundTrips: {c: {a: 28, b: 17}}
source: assumed
local: {roundTrip: 0.3, source: assumed}
