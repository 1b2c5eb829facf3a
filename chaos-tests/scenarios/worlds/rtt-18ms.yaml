# TCP's retransmission times depend on the RTT, and so does the recovery from a partition of a given length.
title: Three regions, each 18 ms from the others
nodes: [a, b, c]
source: assumed
roundTrips:
  a: {b: 18, c: 18}
  b: {c: 18}
local: {roundTrip: 0.3, source: assumed}
