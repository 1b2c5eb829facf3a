title: OpenBao in all regions, on a single PostgreSQL server
system: openbao-postgres
