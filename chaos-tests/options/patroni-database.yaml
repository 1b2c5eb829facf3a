title: OpenBao in all regions, on PostgreSQL with Patroni and asynchronous replication
system: openbao-patroni
