# patroni/patroni#501 and #2625: etcd fails or slows down, while PostgreSQL and the network between its nodes are healthy.
title: Patroni loses its DCS, with and without failsafe_mode
world: three-az
system: patroni
timeouts: ttl=20+loop_wait=4+retry_timeout=8+failsafe_mode=0, ttl=20+loop_wait=4+retry_timeout=8+failsafe_mode=1
workload: {puts: 0.5, rate: 2, timeout: 5s}
schedule:
  # Shorter than retry_timeout.
  - {at: 5s, fault: pause, target: service etcd, for: 4s}
  # Longer than loop_wait + 2 * retry_timeout.
  - {at: 20s, fault: pause, target: service etcd, for: 24s}
  # Each request gets a third of retry_timeout, so every answer comes too late.
  - {at: 75s, fault: slow, target: service etcd, links: out_of, delay: 3s, for: 18s}
  # failsafe_mode keeps the primary only while all other nodes answer.
  - {at: 125s, fault: pause, target: service etcd, for: 18s}
  - {at: 125s, fault: kill, target: follower, for: 18s}
length: 180s
