title: Two sites with two nodes each, and one with the fifth
nodes: [site-a, site-a, site-b, site-b, site-c]
clients: [site-c]
source: assumed
roundTrips: {site-a: {site-b: 2, site-c: 2}, site-b: {site-c: 2}}
local: {roundTrip: 0.2, source: assumed}
