# patroni/patroni#1915: the primary and its synchronous standby are in the same site, and that site is lost.
title: The primary and its synchronous standby fail together
world: worlds/two-and-two.yaml
system: systems/patroni-two-sites.yaml
workload: {puts: 0.5, rate: 5, timeout: 5s}
schedule:
  - {at: 5s, fault: region_loss, target: region dc-1, for: 75s}
length: 110s
