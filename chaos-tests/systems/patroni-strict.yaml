# Like patroni-synchronous, but the primary accepts no writes unless a synchronous standby is available.
like: patroni
title: PostgreSQL with Patroni and strict synchronous replication
change:
  - from: "synchronous_mode: false"
    to: "synchronous_mode: true\n            synchronous_mode_strict: true"
  # Patroni needs up to one loop (10 s) to register a new synchronous standby as a failover candidate. Wait for that,
  # because Patroni would not replace a primary that failed earlier.
  - from: "sync_state = 'async'"
    to: "sync_state = 'sync' and current_setting('synchronous_standby_names') <> '*' and now() - pg_conf_load_time() > interval '12 s'"
