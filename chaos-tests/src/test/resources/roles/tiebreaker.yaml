title: Two data centers and a witness that is closer to the first
nodes: [east, east, west, west, office]
witnesses: [office]
roundTrips:
  east: {west: 60, office: 10}
  west: {office: 50}
source: assumed
local: {roundTrip: 0.3, source: assumed}
