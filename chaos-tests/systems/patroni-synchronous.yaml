# Like patroni, but commits wait for a synchronous standby.
like: patroni
title: PostgreSQL with Patroni and synchronous replication
change:
  - {from: "synchronous_mode: false", to: "synchronous_mode: true"}
