# Like patroni-synchronous, but the primary accepts no writes unless a synchronous standby is available.
like: patroni-synchronous
title: PostgreSQL with Patroni and strict synchronous replication
change:
  - from: "synchronous_mode: true"
    to: "synchronous_mode: true\n            synchronous_mode_strict: true"
