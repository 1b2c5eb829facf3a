# The key server's region is down for 2 minutes, and meanwhile a node in another region restarts. Run it with
# "longhaul run lost-key-server".
title: Restart without the key server
system: [openbao-transit, openbao-transit-regional]
remedy:
  system: openbao-transit-regional
  text: Give each region its own key server with the same key.
topology: us-eu-ap
schedule:
  - {fault: region_loss, target: node 2, for: 2min}
  - {at: 20s, fault: kill, target: node 1}
  - {do: start, target: node 1}
  - {at: 125s, do: wait, target: all}
