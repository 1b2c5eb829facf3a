# The settings of PostgreSQL where Patroni manages it. Keys: docs/reference/descriptor.md.
like: postgresql
format: yaml
in: [bootstrap.dcs.postgresql.parameters, postgresql.parameters]
rejects: 'Removing (unexpected )?parameter'
# These must be equal in the whole cluster, so Patroni ignores a node's own value.
names:
  wal_keep_size: {in: [bootstrap.dcs.postgresql.parameters], default: 128MB, affects: whether a standby can catch up}
  max_connections: {in: [bootstrap.dcs.postgresql.parameters], default: 100, affects: how many clients can connect}
# Patroni drops or adjusts a value that it does not accept, and starts the server all the same.
check:
  - python3
  - -c
  - |
    import sys, time, yaml
    from patroni import psycopg
    from patroni.utils import compare_values
    own = yaml.safe_load(open("${file}"))["postgresql"]
    while True:
        try:
            cursor = psycopg.connect(host=own["parameters"]["unix_socket_directories"], port=own["listen"].split(":")[-1],
                                     user=own["authentication"]["superuser"]["username"], dbname="postgres").cursor()
            break
        except psycopg.OperationalError:
            time.sleep(1)
    for name, value in zip(sys.argv[1::2], sys.argv[2::2]):
        cursor.execute("select vartype, unit, setting, current_setting(name) from pg_settings where name ilike %s",
                       (name.replace("_", "\\_"),))
        row = cursor.fetchone()
        if row is None:
            sys.exit(f"{name} is not a setting of PostgreSQL")
        if not compare_values(*row[:3], value):
            sys.exit(f"{name} is {row[3] or 'empty'}")
# Patroni replaces the standby in its next loop after PostgreSQL has dropped it. Strict mode needs another one for that.
cures:
  - cause: replica
    settings: {wal_sender_timeout: 5s}
    lasts: wal_sender_timeout + 1000 * loop_wait + 5000
    if: [wal_sender_timeout >= 1, synchronous_mode_strict * synchronous_node_count + 2 <= instances]
    price: A standby that is silent for 5 s is dropped, and without strict mode the primary may then commit alone.
