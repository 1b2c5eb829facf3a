# Like openbao-patroni, but commits wait for a synchronous standby.
like: openbao-patroni
title: OpenBao on PostgreSQL with Patroni and synchronous replication
change:
  - {from: "synchronous_mode: false", to: "synchronous_mode: true"}
