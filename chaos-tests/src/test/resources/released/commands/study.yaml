title: Secrets manager for two data centers
topology:
  nodes: [dc1, dc2, site3]
  clients: [dc1, dc2]
  roundTrips: {dc1: {dc2: 6, site3: 38}, dc2: {site3: 38}}
load: {reads: 40/s, writes: 2/s}
objectives: {rto: 30s, rpo: 0, enforce: on}
budget: 90m
candidates:
  OpenBao on Raft: stretched
  OpenBao on PostgreSQL: two-region-database
  Vault on five nodes: {system: vault, nodes: [dc1, dc1, dc2, dc2, site3]}
  Vault, short timeouts: {system: vault, timeouts: 2000-4000/200}
