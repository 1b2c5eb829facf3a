# hashicorp/consul#9135: during a rollout, two servers have raft_multiplier 1 and the third still has 5.
title: Nodes have different election timeouts
world: three-az
timeouts: 5000-10000/500
node_timeouts: 0:1000-2000/100, 1:1000-2000/100
election_timer: last-contact
workload: {puts: 1, rate: 20}
seed: 1
schedule:
  # The surviving server with multiplier 1 needs the vote of the server with multiplier 5.
  - {at: 5s, fault: kill, target: leader, for: 40s}
length: 50s
