# HashiCorp Vault on integrated Raft storage. The API is the same as in openbao.yaml. Since version 1.15, Vault is under
# the Business Source License 1.1; read the license before you use Vault. Keys: docs/reference/descriptor.md.
title: HashiCorp Vault on Raft storage
category: secrets manager
version: 2.0.1
licence: BUSL-1.1
tried: yes

processes:
  vault:
    images: ["hashicorp/vault:2.0.1", "longhaul/vault:2.0.1"]
    build: vault
    ports:
      cluster: nodes
      # Nodes also connect to this port to join the cluster.
      api: [nodes, clients]
    # Vault does not create its data directory.
    command: [/bin/sh, -c, "mkdir -p ${data} && exec vault server -config=/vault.hcl"]
    files:
      /vault.hcl: |
        storage "raft" {
          path = "${data}"
          node_id = "${node}"
          # Non-default: new members become voters after 1 s instead of 10 to 20 s.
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
    # The 2.0.1 image does not start without this capability, even with disable_mlock.
    capabilities: [IPC_LOCK]

configuration:
  vault: {like: openbao, file: /vault.hcl}

settings:
  autopilot_reconcile_interval: {testbed: yes, reason: A new node votes after 1 s instead of 10 to 20 s.}
  autopilot_update_interval: {testbed: yes, reason: A new node votes after 1 s instead of 10 to 20 s.}
  disable_mlock: {testbed: yes, reason: Raft storage maps its whole database into memory.}

lists:
  others: {of: others, each: 'retry_join { leader_api_addr = "http://${at.api}" }', between: "\n  "}

# performance_multiplier (1 to 10) scales all Raft timers. A follower's timer runs for 1 to 2 s times the multiplier.
# Heartbeats do not reset the timer: when it fires, the follower checks the age of the last heartbeat. A follower
# therefore waits 1 to 3 s times the multiplier.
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
  settings: openbao

# 501 means that the node is not initialized, 503 that it is sealed, and 429 that it is a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501, 503]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"secret_shares":1,"secret_threshold":1}'
    keep: {token: /root_token, key: /keys_base64/0}
  # Unseal each node once it has joined, and again after every restart.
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
  # Wait until the secrets engine is usable on every node.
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
      # A standby logs the same message when it finishes starting.
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', active: no}
      # Before this message, a newly started node waits three times as long for a leader.
      - {text: '^reloaded raft config to set lower timeouts$', steady: yes}
  # The logs do not say which leader a standby follows.
  polls:
    - {ask: GET /v1/sys/leader, every: 25 ms, leader: /leader_address}

clients:
  # A write takes several sequential commits, and blocks other writes to the same key.
  keys: many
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
    # Only the active node serves reads. The active node's lease expires before another node can become leader.
    get:
      reads: linearizable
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

# Only Vault Enterprise has namespaces.
fill:
  extras:
    mounts:
      ask: POST /v1/sys/mounts/fill-${index}
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"type":"kv"}'
      exists: already in use
    # Each token with a TTL has a lease.
    leases:
      ask: POST /v1/auth/token/create
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"policies":["default"],"ttl":"72h"}'

# See applications/openbao.yaml.
application: openbao

# See procedures/openbao.yaml.
procedures: openbao
