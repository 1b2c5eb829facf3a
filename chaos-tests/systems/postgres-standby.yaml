# PostgreSQL with streaming replication and manual failover. Keys: docs/reference/descriptor.md.
title: PostgreSQL with standbys and manual failover
category: SQL database
version: "15"
licence: PostgreSQL
tried: yes

processes:
  postgres:
    images: ["postgres:15-bookworm", "postgres:15", "longhaul/postgres:15"]
    build: postgres
    ports: {sql: [nodes, clients]}
    command: [/bin/sh, /start.sh]
    environment:
      # For the psql commands in the manual steps below.
      PGHOST: /tmp
      PGPORT: "${port.sql}"
      PGUSER: postgres
      PGDATABASE: postgres
      PGPASSWORD: ${secret.password}
    files:
      /password: ${secret.password}
      /primary.sh: |
        # Prints the connection URL of the other server that accepts writes.
        for other in ${others}; do
          url="postgres://postgres@$other/postgres?connect_timeout=2&application_name=${node}"
          [ "$(psql "$url" -Atc 'select pg_is_in_recovery()' 2>/dev/null)" = f ] && echo "$url" && exit
        done
        exit 1
      /start.sh: |
        trap 'kill -INT $!; wait $!; exit' TERM INT
        set -e
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        rm -f /tmp/held
        install -d -o postgres -g postgres -m 700 ${data}
        if [ ! -s ${data}/PG_VERSION ] && [ ${number} = 0 ]; then
          $as_postgres initdb -D ${data} -U postgres --pwfile=/password -A scram-sha-256 -E UTF8 --locale=C -N -k >/dev/null
          echo 'host all,replication all all scram-sha-256' >>${data}/pg_hba.conf
          # pg_rewind needs wal_keep_size to be set in this file, not on the command line.
          cat >>${data}/postgresql.conf <<CONF
          max_connections = 200
          wal_keep_size = 1GB
          log_timezone = UTC
          log_line_prefix = '%m [%p] '
        CONF
        elif [ ! -s ${data}/PG_VERSION ]; then
          until primary=$(sh /primary.sh) && $as_postgres pg_basebackup -D ${data} -d "$primary" -c fast; do sleep 0.2; done
          echo "primary_conninfo = '$primary'" >>${data}/postgresql.auto.conf
          $as_postgres touch ${data}/standby.signal
        fi
        # A server restarts in its previous role. An old primary stays a primary, even if a standby was promoted.
        $as_postgres postgres -D ${data} -h 0.0.0.0 -p ${port.sql} -k /tmp "$@" &
        wait $! && status=0 || status=$?
        [ -e /tmp/held ] || exit $status
        while [ -e /tmp/held ]; do sleep 0.1; done
        exec /bin/sh /start.sh "$@"
      /look.sh: |
        # Points a standby at the current primary. Does nothing on the primary.
        [ "$(psql -Atc 'select pg_is_in_recovery()')" = t ] || exit 0
        primary=$(sh /primary.sh) && psql -qc "alter system set primary_conninfo = '$primary'" -c 'select pg_reload_conf()'
      /follow.sh: |
        # Turns this server into a standby of the current primary, and discards its unreplicated writes.
        set -e
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        until pg_isready -q; do sleep 0.1; done
        touch /tmp/held
        $as_postgres pg_ctl -D ${data} -m immediate -w stop
        primary=$(sh /primary.sh)
        # pg_rewind reads the primary's timeline from the last checkpoint.
        psql "$primary" -qc checkpoint
        $as_postgres pg_rewind -D ${data} --source-server="$primary"
        echo "primary_conninfo = '$primary'" >>${data}/postgresql.auto.conf
        $as_postgres touch ${data}/standby.signal
        rm /tmp/held
        until psql -Atc 'select status from pg_stat_wal_receiver' 2>/dev/null | grep streaming; do sleep 0.1; done

configuration:
  postgresql: {like: postgresql, process: postgres}

settings:
  wal_keep_size: {required: yes, reason: A former primary finds the WAL that it needs to rejoin.}
  max_connections: {testbed: yes, reason: Longhaul's clients and probes each hold a connection.}

lists:
  others: {of: others, each: "${at.sql}", between: " "}

# The length of each secret in random bytes. Every cluster gets new secrets.
secrets: {password: 24}

# There are no elections. Longhaul uses this value only to decide how long to wait.
timeouts: {usual: 5 s}

ready: {ask: SQL select 1}

setup:
  - ask: SQL create table if not exists kv (k text primary key, v text not null, ver bigint not null default 1)
  - at: each
    ask: SQL select (not pg_is_in_recovery() or exists (select from pg_stat_wal_receiver where status = 'streaming'))::text as ok from kv right join (select) one on true limit 1
    where: {/0/ok: "true"}

roles:
  log:
    line: '^(?<time>\S+ \S+ UTC) \[\d+\] (?<message>LOG:  .*)$'
    lines:
      # PostgreSQL timelines serve as terms. Each promotion starts a new timeline.
      - {text: '^LOG:  selected new timeline ID: (?<term>\d+)$'}
      - {text: '^LOG:  database system is ready to accept connections$', role: Leader, committed: yes, active: yes}
      - {text: '^LOG:  database system is ready to accept read-only connections$', role: Follower, active: no}
      - {text: '^LOG:  received \w+ shutdown request$', role: Follower, leader: none, active: no}
  polls:
    - {ask: "SQL select sender_host from pg_stat_wal_receiver where status = 'streaming'", every: 25 ms, leader: /0/sender_host}

clients:
  connect: jdbc:postgresql://${address}/postgres?user=postgres&password=${secret.password|url}&connectTimeout=2&loginTimeout=5
  operations:
    status:
      ask: SQL select pg_is_in_recovery()::text as standby, (select sender_host from pg_stat_wal_receiver) as primary
      answers:
        - {status: 200, where: {/0/standby: "false"}, is: done, leader: itself}
        - {status: 200, is: done, leader: /0/primary}
    put:
      ask: SQL insert into kv (k, v) values ('${key|sql}', '${value|sql}') on conflict (k) do update set v = excluded.v, ver = kv.ver + 1 returning ver
      answers:
        - {status: 200, is: done, version: /0/ver}
    put_if:
      ask: SQL insert into kv (k, v) select '${key|sql}', '${value|sql}' where ${version} = 0 or exists (select from kv where k = '${key|sql}') on conflict (k) do update set v = excluded.v, ver = kv.ver + 1 where kv.ver = ${version} returning ver
      answers:
        - {status: 200, has: /0/ver, is: done, version: /0/ver}
        - {status: 200, is: conflict}
    # Any node that considers itself the primary serves this read.
    get:
      reads: linearizable
      ask: SQL select pg_is_in_recovery()::text as standby, v, ver from (select) one left join kv on k = '${key|sql}'
      answers:
        - {status: 200, where: {/0/standby: "true"}, is: not_leader}
        - {status: 200, has: /0/v, is: done, value: /0/v, version: /0/ver}
        - {status: 200, is: absent}
    stale_get:
      ask: SQL select v, ver from kv where k = '${key|sql}'
      answers:
        - {status: 200, has: /0/v, is: done, value: /0/v, version: /0/ver}
        - {status: 200, is: absent}
  # Any other response counts as unknown. An interrupted commit may have been applied.
  answers:
    - {status: 500, text: '^25006 ', is: not_leader}
    - {status: 500, text: '^57P03 ', is: refused}

# Manual recovery steps. PostgreSQL has no automatic failover.
steps:
  - step: promote the most up-to-date standby
    for: recovery
    at: left
    most: [psql, -Atc, "select coalesce(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'"]
    run: [psql, -Atc, "select pg_promote(true, 60)"]
    prints: ^t$
  - step: point the other standbys at the new primary
    for: recovery
    at: all_left
    run: [/bin/sh, /look.sh]
  - step: make the old primary a standby of the new one
    for: return
    at: lost
    run: [/bin/sh, /follow.sh]
