# OpenBao on PostgreSQL. The second region has a database replica and its own OpenBao node, which becomes active once an
# operator promotes the replica. Keys: docs/reference/descriptor.md.
title: OpenBao on PostgreSQL, with a replica in a second region
category: secrets manager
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
          # Non-default: otherwise only two idle connections are kept, and each new one costs about five RTTs.
          max_idle_connections = "64"
          ha_enabled = "true"
          # Wait for the database to start instead of exiting.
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
        # Non-default: Longhaul's frequent polls would make a standby cache the absence of a new leader's address.
        disable_cache = true

  # The primary runs in the first region, and the replica in the second.
  postgres:
    images: ["postgres:15-bookworm", "postgres:15", "longhaul/postgres:15"]
    build: postgres
    regions: [1, 2]
    ports: {sql: [nodes, postgres]}
    storesData: yes
    command: [/bin/sh, /start.sh]
    environment:
      # For the psql commands in the manual steps below.
      PGHOST: /tmp
      PGPORT: "${port.sql}"
      PGUSER: openbao
      PGDATABASE: postgres
      PGPASSWORD: ${secret.database}
      # Connects to whichever server accepts writes.
      PRIMARY: postgres://openbao@${servers}/postgres?target_session_attrs=read-write&connect_timeout=2&application_name=${node}
    files:
      /password: ${secret.database}
      /tables.sql: |
        -- Create the tables here, because OpenBao cannot create them on a read-only replica.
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
          # Each OpenBao node opens up to 128 connections. pg_rewind needs wal_keep_size to be set in this file.
          printf 'max_connections = 500\nwal_keep_size = 1GB\n' >>${data}/postgresql.conf
        elif [ ! -s ${data}/PG_VERSION ]; then
          until $as_postgres pg_basebackup -D ${data} -d "$PRIMARY" -c fast; do sleep 0.2; done
          $as_postgres touch ${data}/standby.signal
        fi
        # A server restarts in its previous role. An old primary stays a primary, even if a standby was promoted.
        $as_postgres postgres -D ${data} -h 0.0.0.0 -p ${port.sql} -k /tmp -c primary_conninfo="$PRIMARY" "$@" &
        server=$!
        until psql -v ON_ERROR_STOP=1 -qf /tables.sql || psql -qc 'select from openbao_ha_locks'; do sleep 0.2; done >/dev/null 2>&1
        echo 'its tables are there'
        wait $server && status=0 || status=$?
        [ -e /tmp/held ] || exit $status
        while [ -e /tmp/held ]; do sleep 0.1; done
        exec /bin/sh /start.sh "$@"
      /follow.sh: |
        # Turns this server into a standby of the current primary, and discards its unreplicated writes.
        set -e
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        until pg_isready -q; do sleep 0.1; done
        touch /tmp/held
        $as_postgres pg_ctl -D ${data} -m immediate -w stop
        # pg_rewind reads the primary's timeline from the last checkpoint.
        psql "$PRIMARY" -qc checkpoint
        $as_postgres pg_rewind -D ${data} --source-server="$PRIMARY"
        $as_postgres touch ${data}/standby.signal
        rm /tmp/held
        until psql -Atc 'select status from pg_stat_wal_receiver' 2>/dev/null | grep streaming; do sleep 0.1; done
    ready: ^its tables are there$

configuration:
  openbao: {like: openbao, file: /openbao.hcl}
  postgresql: {like: postgresql, process: postgres}

settings:
  max_idle_connections: {reason: "Otherwise only two idle connections are kept, and each new one costs about five RTTs."}
  max_connect_retries: {testbed: yes, reason: The server waits for the database to start.}
  disable_cache: {testbed: yes, reason: Longhaul's polls would make a standby cache the absence of a new leader's address.}
  wal_keep_size: {required: yes, reason: A former primary finds the WAL that it needs to rejoin.}
  max_connections: {required: yes, reason: Each OpenBao node opens up to 128 connections.}

lists:
  # A node uses the database in its own region. If the region has none, the node uses the first that responds.
  database: {of: postgres, near: yes, each: "${at.sql}", between: ","}
  servers: {of: postgres, each: "${at.sql}", between: ","}

# The length of each secret in random bytes. Every cluster gets new secrets.
secrets: {seal: 32, database: 24}

# Not configurable. The active node's database lock expires after 15 s and is renewed every 5 s.
timeouts: {usual: 10 s, spread: 1.5, heartbeat: {usual: 50 %}}

# 501 means that the node is not initialized, and 429 that it is a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"recovery_shares":1,"recovery_threshold":1}'
    keep: {token: /root_token}
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type":"kv","options":{"version":"2"}}'
  # Wait for the standbys, which try to unseal every 5 s.
  - at: each
    ask: POST /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"data":{"v":"${node}"}}'

roles:
  # The database lock decides which node is active, so the node in the second region needs no quorum.
  majority: no
  log:
    time: /@timestamp
    message: /@message
    lines:
      # OpenBao has no terms with this storage backend, so each lock acquisition counts as a new term.
      - {text: '^acquired lock, enabling active operation$', role: Leader, term: next, committed: yes}
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', role: Follower, active: no}
      - {text: '^stepping down from active operation to standby$', role: Follower, active: no}
      # The node gives the lock up if its database disappears while it becomes active.
      - {text: '^post-unseal setup failed$', role: Follower, active: no}
  polls:
    - {ask: GET /v1/sys/leader, every: 25 ms, leader: /leader_address}

clients:
  # Clients send requests directly to the active node.
  headers: {X-Vault-Token: "${secret.token}", X-Vault-No-Request-Forwarding: "true"}
  direct: X-Vault-No-Request-Forwarding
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
    # Only the active node serves reads. The active node's database lock expires before another node can acquire it.
    get:
      reads: linearizable
      shipped: local
      ask: GET /v1/kv/data/${key}
      answers:
        - {status: 200, is: done, value: /data/data/v, version: /data/metadata/version}
        - {status: 404, is: absent}
    delete:
      ask: DELETE /v1/kv/data/${key}
      answers:
        - {status: 204, is: done}
  # Any other response counts as unknown. A write that gets a 500 "leadership lost" error may still commit.
  answers:
    - {status: 307, is: not_leader}
    - {status: 500, text: local node not active but active cluster node not found, is: not_leader}
    - {status: 503, text: sealed, is: not_leader}
    - {status: 4xx, is: refused}

# An application uses a token at the node in its own region until the token is revoked at the active node. A node that
# cannot validate the token forwards the request to the active node.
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

# Manual recovery steps. None is needed if only one node fails.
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

# See applications/openbao.yaml.
application: openbao
