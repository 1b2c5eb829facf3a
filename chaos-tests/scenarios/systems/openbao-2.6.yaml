# Like openbao-patroni-strict, with the last release that does not query the WAL position for each response.
like: openbao-patroni-strict
title: OpenBao 2.6.2 on PostgreSQL with Patroni and strict synchronous replication
version: 2.6.2
processes:
  openbao:
    images: ["openbao/openbao:2.6.2", "longhaul/openbao:2.6.2"]
    build: openbao-old
