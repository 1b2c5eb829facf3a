# Which secrets manager survives the loss of one of our sites?
# "longhaul run study.yaml --plan" shows the trials and their duration. Without --plan, it runs them.
title: Two data centers and a third site

# Your sites. This can also be a name from "longhaul topologies", or the path of a topology file.
topology:
  nodes: [dc1, dc2, site3]     # one entry for each node
  clients: [dc1, dc2]          # where your applications run
  roundTrips:                  # in ms, from ping
    dc1: {dc2: 6, site3: 38}
    dc2: {site3: 38}

# What your applications send, from all sites together.
load: {reads: 40/s, writes: 2/s}

objectives:
  rto: 30s                     # the longest acceptable outage
  rpo: 0                       # how many seconds of acknowledged writes may be lost

# The run stops then. Each candidate first gets the trials that a verdict needs, and then repeats.
budget: 1h

# Your name for each candidate, and then a deployment, a product or a file.
candidates:
  OpenBao on Raft: stretched
  OpenBao on Raft, short timeouts: stretched-tuned
  OpenBao on PostgreSQL: two-region-database
  # Our own settings: bao.hcl
  # etcd with long timeouts: {system: etcd, timeouts: 3000-6000/300}
  # Our Compose project or chart: barbican/longhaul.yaml
