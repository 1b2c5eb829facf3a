title: OpenBao in all regions, on PostgreSQL with Patroni and synchronous replication
system: openbao-patroni-synchronous
