title: Secrets managers on three continents
topology: us-eu-ap             # Virginia, Ireland and Tokyo
load: {reads: 20/s, writes: 2/s}
objectives: {rto: 60s, rpo: 0}
budget: 150m
candidates:
  OpenBao on Raft: stretched
  OpenBao on Raft, short timeouts: stretched-tuned
  OpenBao on PostgreSQL: two-region-database
  OpenBao with manual failover: far-replica
  Barbican on PostgreSQL: ../compose/barbican/longhaul.yaml
