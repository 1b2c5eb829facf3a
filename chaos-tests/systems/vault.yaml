# HashiCorp Vault on its integrated Raft storage, with the API that OpenBao has too: see openbao.yaml. Its licence since version 1.15, the
# Business Source License 1.1, is one to read before you use it.
# Every key is explained in ../SYSTEMS.md.
title: HashiCorp Vault, a secrets manager, on its own Raft storage
version: 2.0.1
licence: BUSL-1.1
tried: yes

processes:
  vault:
    images: ["hashicorp/vault:2.0.1", "longhaul/vault:2.0.1"]
    build: vault
    ports:
      cluster: nodes
      # nodes dial it to join
      api: [nodes, clients]
    # it does not make the folder itself
    command: [/bin/sh, -c, "mkdir -p ${data} && exec vault server -config=/vault.hcl"]
    files:
      /vault.hcl: |
        storage "raft" {
          path = "${data}"
          node_id = "${node}"
          # a new member votes after 1 s instead of 10 to 20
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
        api_addr = "http://${at.api}"
        cluster_addr = "https://${at.cluster}"
        disable_mlock = true
        log_level = "trace"
        log_format = "json"
    # The program in the image of 2.0.1 does not start without it, even with disable_mlock.
    capabilities: [IPC_LOCK]

lists:
  others: {of: others, each: 'retry_join { leader_api_addr = "http://${at.api}" }', between: "\n  "}

# One whole number from 1 to 10 multiplies all its timers. A follower's takes 1 to 2 s times that, runs on through all heartbeats, and looks at the
# last one when it ends: so it waits for 1 to 3 s times that.
timeouts:
  usual: 5 s
  shortest: 1 s
  longest: 10 s
  unsupported:
    longest: 100 s
    source: "its manual allows a performance_multiplier of 10 at most (https://developer.hashicorp.com/vault/docs/configuration/storage/raft)"
  step: 1 s
  spread: 2
  timer: last-contact
  heartbeat: {usual: 10 %, least: 10 %}
  text: performance_multiplier = ${timeout.steps}

# 501 is one that is not initialised, 503 one that is sealed, 429 a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501, 503]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"secret_shares":1,"secret_threshold":1}'
    keep: {token: /root_token, key: /keys_base64/0}
  # Also of each node that starts again; the others can be unsealed as soon as they have joined.
  - at: each
    restart: yes
    ask: PUT /v1/sys/unseal
    body: '{"key":"${secret.key}"}'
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
  # A write is several commits, one after the other, and the next write of its key waits for them.
  keys: many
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
