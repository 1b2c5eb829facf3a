title: OpenBao on PostgreSQL in one region, with a database replica and a standby in a second region
system: openbao-replica
nodes: [1, 1, 2]
