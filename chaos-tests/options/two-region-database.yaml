title: OpenBao and PostgreSQL with Patroni in two regions, with synchronous replication and an etcd member in a third
system: openbao-patroni-tuned
timeouts: ttl=20+loop_wait=4+retry_timeout=8
nodes: [1, 2]
