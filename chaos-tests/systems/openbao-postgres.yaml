# OpenBao on a single PostgreSQL server, with default timeouts, no TLS, and the overrides below. Keys:
# docs/reference/descriptor.md.
title: OpenBao on a single PostgreSQL server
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
        # Non-default: otherwise standbys serve reads directly from the database.
        disable_standby_reads = true
        log_level = "info"
        log_format = "json"

  postgres:
    images: ["postgres:15-bookworm", "postgres:15", "longhaul/postgres:15"]
    build: postgres
    count: 1
    ports: {sql: nodes}
    storesData: yes
    command: [/bin/sh, /start.sh]
    files:
      /password: ${secret.database}
      /start.sh: |
        set -e
        install -d -o postgres -g postgres -m 700 ${data}
        as_postgres='setpriv --reuid=postgres --regid=postgres --clear-groups'
        if [ ! -s ${data}/PG_VERSION ]; then
          $as_postgres initdb -D ${data} -U openbao --pwfile=/password -A scram-sha-256 -E UTF8 --locale=C -N >/dev/null
          echo 'host all all all scram-sha-256' >>${data}/pg_hba.conf
        fi
        # Every OpenBao node opens up to 128 connections.
        exec $as_postgres postgres -D ${data} -h 0.0.0.0 -p ${port.sql} -k /tmp -c max_connections=500 "$@"
    ready: database system is ready to accept connections

configuration:
  openbao: {like: openbao, file: /openbao.hcl}
  postgresql: {like: postgresql, process: postgres}

settings:
  disable_standby_reads: {reason: "Otherwise a standby serves reads and accepts revoked tokens, even during a partition."}
  max_idle_connections: {reason: "Otherwise only two idle connections are kept, and each new one costs about five RTTs."}
  max_connect_retries: {testbed: yes, reason: The server waits for the database to start.}
  max_connections: {required: yes, reason: Each OpenBao node opens up to 128 connections.}

lists:
  database: {of: postgres, each: "${at.sql}", between: ","}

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
  # A lock decides who leads, so one of two nodes can fail over.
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

# The active node cannot name its successor. After it steps down, it does not try to become active for 10 s.
transfer:
  pause: 10 s
  leader:
    ask: PUT /v1/sys/step-down
    headers: {X-Vault-Token: "${secret.token}"}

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

# See applications/openbao.yaml.
application: openbao
