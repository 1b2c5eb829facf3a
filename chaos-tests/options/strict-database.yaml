title: OpenBao in all regions, on PostgreSQL with Patroni and strict synchronous replication
system: openbao-patroni-strict
