# etcd-io/etcd#11836: write latency rises sharply after the leader moves to the remote site.
title: The leader moves to the remote site
world: worlds/two-sites.yaml
timeouts: 900-1900/100
workload: {puts: 1, rate: 20}
seed: 2
schedule:
  # Any of the other four nodes can win each election. Two of them are in the remote site.
  - {at: 10s, fault: restart, target: leader}
  - {at: 40s, fault: restart, target: leader}
  - {at: 70s, fault: restart, target: leader}
length: 95s
