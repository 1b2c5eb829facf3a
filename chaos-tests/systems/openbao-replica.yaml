# OpenBao with its data in PostgreSQL, and beside it in the second region a replica with an OpenBao of its own, which serves there as soon as
# somebody promotes it. Every key is explained in ../SYSTEMS.md.
title: OpenBao, a secrets manager, with its data in PostgreSQL and a replica in a second region
version: 2.7.2
licence: MPL-2.0
tried: yes

processes:
  openbao:
    images: ["openbao/openbao:2.7.2", "quay.io/openbao/openbao:2.7.2", "longhaul/openbao:2.7.2"]
    build: openbao
    ports:
      cluster: nodes
      api: [nodes, clients]
    command: [bao, server, -config=/openbao.hcl]
    files:
      /openbao.hcl: |
        storage "postgresql" {
          connection_url = "postgres://openbao:${secret.database|url}@${database}/postgres?sslmode=disable"
          ha_enabled = "true"
          # it waits for a database that is not there yet; else it ends
          max_connect_retries = "0"
        }
        listener "tcp" {
          address = "${listen.api}"
          cluster_address = "${listen.cluster}"
          tls_disable = true
        }
        seal "static" {
          current_key_id = "${run}"
          current_key = "${secret.seal}"
        }
        api_addr = "http://${at.api}"
        cluster_addr = "https://${at.cluster}"
        log_level = "info"
        log_format = "json"

  # The first is the primary, in the first region; the second is its replica, in the second one.
  postgres:
    images: ["postgres:15", "longhaul/postgres:15"]
    build: postgres
    regions: [1, 2]
    ports: {sql: [nodes, postgres]}
    command: [/bin/sh, /start.sh]
    environment:
      # For psql, with which people do the steps below.
      PGHOST: /tmp
      PGPORT: "${port.sql}"
      PGUSER: openbao
      PGDATABASE: postgres
      PGPASSWORD: ${secret.database}
      # Whichever of both takes writes.
      PRIMARY: postgres://openbao@${servers}/postgres?target_session_attrs=read-write&connect_timeout=2&application_name=${node}
    files:
      /password: ${secret.database}
      /tables.sql: |
        -- The replica cannot create what OpenBao looks for at its start.
        create table if not exists openbao_kv_store (parent_path text collate "C" not null, path text collate "C", key text collate "C",
          value bytea, primary key (path, key));
        create index if not exists openbao_kv_store_idx on openbao_kv_store (parent_path);
        create table if not exists openbao_ha_locks (ha_key text collate "C" primary key, ha_identity text collate "C" not null,
          ha_value text collate "C", valid_until timestamptz not null);
      /start.sh: |
        set -e
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        rm -f /tmp/held
        install -d -o postgres -g postgres -m 700 ${data}
        if [ ! -s ${data}/PG_VERSION ] && [ ${number} = ${nodes} ]; then
          $as_postgres initdb -D ${data} -U openbao --pwfile=/password -A scram-sha-256 -E UTF8 --locale=C -N -k >/dev/null
          echo 'host all,replication all all scram-sha-256' >>${data}/pg_hba.conf
          # each OpenBao keeps up to 128 connections; pg_rewind needs the log as it was kept by the file
          printf 'max_connections = 500\nwal_keep_size = 1GB\n' >>${data}/postgresql.conf
        elif [ ! -s ${data}/PG_VERSION ]; then
          until $as_postgres pg_basebackup -D ${data} -d "$PRIMARY" -c fast; do sleep 0.2; done
          $as_postgres touch ${data}/standby.signal
        fi
        # It comes back as what it was: also a primary past which another has been promoted.
        $as_postgres postgres -D ${data} -h 0.0.0.0 -p ${port.sql} -k /tmp -c primary_conninfo="$PRIMARY" &
        server=$!
        until psql -v ON_ERROR_STOP=1 -qf /tables.sql || psql -qc 'select from openbao_ha_locks'; do sleep 0.2; done >/dev/null 2>&1
        echo 'its tables are there'
        wait $server && status=0 || status=$?
        [ -e /tmp/held ] || exit $status
        while [ -e /tmp/held ]; do sleep 0.1; done
        exec /bin/sh /start.sh
      /follow.sh: |
        # Makes this server a standby of the present primary. What it alone has written is gone afterwards.
        set -e
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        until pg_isready -q; do sleep 0.1; done
        touch /tmp/held
        $as_postgres pg_ctl -D ${data} -m immediate -w stop
        # pg_rewind takes the primary's timeline from its last checkpoint
        psql "$PRIMARY" -qc checkpoint
        $as_postgres pg_rewind -D ${data} --source-server="$PRIMARY"
        $as_postgres touch ${data}/standby.signal
        rm /tmp/held
        until psql -Atc 'select status from pg_stat_wal_receiver' 2>/dev/null | grep streaming; do sleep 0.1; done
    ready: ^its tables are there$

lists:
  # Of a node: the one in its own region; where there is none, the first that answers.
  database: {of: postgres, near: yes, each: "${at.sql}", between: ","}
  servers: {of: postgres, each: "${at.sql}", between: ","}

# Bytes of chance, anew for each cluster.
secrets: {seal: 32, database: 24}

# No settings: the active node's lock in the database lives for 15 s, and is renewed every 5.
timeouts: {usual: 10 s, spread: 1.5, heartbeat: {usual: 50 %}}

# 501 is one that is not initialised, 429 a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"recovery_shares":1,"recovery_threshold":1}'
    keep: {token: /root_token}
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type":"kv","options":{"version":"2"}}'
  # The others look every 5 s whether there is something to unseal.
  - at: each
    ask: POST /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"data":{"v":"${node}"}}'

roles:
  # The database decides who is active: the node beside the promoted replica is, though most nodes are in the region that is lost.
  majority: no
  log:
    time: /@timestamp
    message: /@message
    lines:
      # It counts no terms: each time that a node gets the lock is one.
      - {text: '^acquired lock, enabling active operation$', role: Leader, term: next, committed: yes}
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', role: Follower, active: no}
  polls:
    - {ask: GET /v1/sys/leader, every: 25 ms, leader: /leader_address}

clients:
  # They ask the active node themselves.
  headers: {X-Vault-Token: "${secret.token}", X-Vault-No-Request-Forwarding: "true"}
  operations:
    status:
      ask: GET /v1/sys/leader
      answers:
        - {status: 200, where: {/is_self: "true"}, is: done, leader: itself}
        - {status: 200, is: done, leader: /leader_address}
    put:
      ask: POST /v1/kv/data/${key}
      body: '{"data":{"v":"${value|json}"}}'
      answers:
        - {status: 200, is: done, version: /data/version}
    put_if:
      ask: POST /v1/kv/data/${key}
      body: '{"options":{"cas":${version}},"data":{"v":"${value|json}"}}'
      answers:
        - {status: 200, is: done, version: /data/version}
        - {status: 400, text: check-and-set parameter did not match, is: conflict}
    # Of the active node alone, whose lock in the database ends before another can have it.
    get:
      reads: linearizable
      shipped: local
      ask: GET /v1/kv/data/${key}
      answers:
        - {status: 200, is: done, value: /data/data/v, version: /data/metadata/version}
        - {status: 404, is: absent}
  # What stands nowhere is unknown: a 500 that speaks of lost leadership may still be committed.
  answers:
    - {status: 307, is: not_leader}
    - {status: 500, text: local node not active but active cluster node not found, is: not_leader}
    - {status: 503, text: sealed, is: not_leader}
    - {status: 4xx, is: refused}

# What an application uses at the node of its region, until it is revoked at the active one. A node that cannot tell by itself asks the active one.
tokens:
  grant:
    ask: POST /v1/auth/token/create
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"policies":["root"],"ttl":"1h"}'
    keep: {lent: /auth/client_token}
  use:
    ask: GET /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.lent}"}
    answers:
      - {status: 200, is: done}
      - {status: 403, is: refused}
  revoke:
    ask: POST /v1/auth/token/revoke
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"token":"${secret.lent}"}'

# What people do, since the system does not. The end of a node alone needs nothing of it.
steps:
  - step: promote the replica
    for: recovery
    after: [region_loss, region_cut_off]
    of: postgres
    at: left
    run: [psql, -Atc, "select case when pg_is_in_recovery() then pg_promote(true, 60) else true end"]
    prints: ^t$
  - step: make the old primary a replica of the new one
    for: return
    after: [region_loss, region_cut_off]
    of: postgres
    at: lost
    run: [/bin/sh, /follow.sh]
