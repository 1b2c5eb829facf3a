# Like openbao-patroni-synchronous, but the primary accepts no writes unless a synchronous standby is available.
like: openbao-patroni
title: OpenBao on PostgreSQL with Patroni and strict synchronous replication
change:
  - from: "synchronous_mode: false"
    to: "synchronous_mode: true\n            synchronous_mode_strict: true"
