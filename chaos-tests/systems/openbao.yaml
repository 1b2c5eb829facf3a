# OpenBao on its integrated Raft storage, as its maker ships it but for two lines of its file that are marked.
# Every key is explained in ../SYSTEMS.md.
title: OpenBao, a secrets manager, on its own Raft storage, whose standbys answer no reads
version: 2.7.2
licence: MPL-2.0
tried: yes

processes:
  openbao:
    images: ["openbao/openbao:2.7.2", "quay.io/openbao/openbao:2.7.2", "longhaul/openbao:2.7.2"]
    build: openbao
    ports:
      cluster: nodes
      # nodes dial it to join
      api: [nodes, clients]
    command: [bao, server, -config=/openbao.hcl]
    files:
      /openbao.hcl: |
        storage "raft" {
          path = "${data}"
          node_id = "${node}"
          # marked: a new member votes after 1 s instead of 10 to 20
          autopilot_reconcile_interval = "1s"
          autopilot_update_interval = "500ms"
          ${timeouts}
          ${others}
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
        # marked: standbys would answer reads from their own state, also when they are cut off
        disable_standby_reads = true
        log_level = "trace"
        log_format = "json"

lists:
  others: {of: others, each: 'retry_join { leader_api_addr = "http://${at.api}" }', between: "\n  "}

# Bytes of chance, anew for each cluster.
secrets: {seal: 32}

# One whole number from 1 to 10 multiplies all its timers. A follower's takes 1 to 2 s times that, runs on through all heartbeats, and looks at the
# last one when it ends: so it waits for 1 to 3 s times that.
timeouts:
  usual: 5 s
  shortest: 1 s
  longest: 10 s
  unsupported:
    longest: 100 s
    source: "its manual allows a performance_multiplier of 10 at most (https://openbao.org/docs/configuration/storage/raft/)"
  step: 1 s
  spread: 2
  timer: last-contact
  heartbeat: {usual: 10 %, least: 10 %}
  text: performance_multiplier = ${timeout.steps}

# 501 is one that is not initialised, 429 a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"recovery_shares":1,"recovery_threshold":1}'
    keep: {token: /root_token}
  - ask: POST /v1/sys/storage/raft/autopilot/configuration
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"server_stabilization_time":"1s"}'
  - ask: GET /v1/sys/storage/raft/autopilot/state
    headers: {X-Vault-Token: "${secret.token}"}
    where: {/data/healthy: "true"}
    sizes: {/data/voters: "${nodes}"}
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type":"kv","options":{"version":"2"}}'
  # The engine is usable at each node a moment later.
  - at: each
    ask: POST /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"data":{"v":"${node}"}}'

roles:
  log:
    time: /@timestamp
    message: /@message
    lines:
      - {text: '^entering follower state$', role: Follower}
      - {text: '^pre-voting for self$', role: PreCandidate}
      - {text: '^voting for self$', role: Candidate, term: /term}
      - {text: '^election won$', role: Leader, term: /term}
      - {text: '^acquired lock, enabling active operation$', committed: yes}
      # The same line also ends the start of a standby.
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', active: no}
      # Until then a started node waits three times as long for a leader.
      - {text: '^reloaded raft config to set lower timeouts$', steady: yes}
  # Whom a standby follows stands in no log.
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
    # Of the active node alone: it has ended its lease before another can lead.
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
