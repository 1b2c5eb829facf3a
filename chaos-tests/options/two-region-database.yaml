title: OpenBao on PostgreSQL with Patroni in two regions, with a synchronous standby and an etcd member in a third region
system: openbao-patroni-tuned
timeouts: ttl=20+loop_wait=4+retry_timeout=8
nodes: [1, 2]
