title: Two regions with one node each, 18 ms apart, and clients in the second
nodes: [dc-1, dc-2]
clients: [dc-2]
source: assumed
roundTrips: {dc-1: {dc-2: 18}}
local: {roundTrip: 0.2, source: assumed}
