# OpenBao on integrated Raft storage, with default timeouts, no TLS, and the overrides below. Keys:
# docs/reference/descriptor.md.
title: OpenBao on Raft storage, with standby reads disabled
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
      # Nodes also connect to this port to join the cluster.
      api: [nodes, clients]
    command: [bao, server, -config=/openbao.hcl]
    files:
      /openbao.hcl: |
        storage "raft" {
          path = "${data}"
          node_id = "${node}"
          # Non-default: a new member becomes a voter after 1 s instead of 10 to 20 s.
          autopilot_reconcile_interval = "1s"
          autopilot_update_interval = "500ms"
          ${timeouts}
          ${shortLog}
          ${others}
        }
        listener "tcp" {
          address = "${listen.api}"
          cluster_address = "${listen.cluster}"
          tls_disable = true
          # Non-default: the limit of 30 s would abort the upload of a large snapshot.
          http_read_timeout = "24h"
        }
        seal "static" {
          current_key_id = "${run}"
          current_key = "${secret.seal}"
        }
        api_addr = "http://${at.api}"
        cluster_addr = "https://${at.cluster}"
        # Non-default: otherwise standbys serve local reads, even during a partition.
        disable_standby_reads = true
        log_level = "trace"
        log_format = "json"

configuration:
  openbao: {like: openbao, file: /openbao.hcl}

settings:
  disable_standby_reads: {reason: "Otherwise a standby serves reads and accepts revoked tokens, even during a partition."}
  autopilot_reconcile_interval: {testbed: yes, reason: A new node votes after 1 s instead of 10 to 20 s.}
  autopilot_update_interval: {testbed: yes, reason: A new node votes after 1 s instead of 10 to 20 s.}
  http_read_timeout: {testbed: yes, reason: The upload of a large snapshot takes over 30 s.}

lists:
  others: {of: others, each: 'retry_join { leader_api_addr = "http://${at.api}" }', between: "\n  "}

# The length of each secret in random bytes. Every cluster gets new secrets.
secrets: {seal: 32}

# performance_multiplier (1 to 10) scales all Raft timers. A follower's timer runs for 1 to 2 s times the multiplier.
# Heartbeats do not reset the timer: when it fires, the follower checks the age of the last heartbeat. A follower
# therefore waits 1 to 3 s times the multiplier.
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
  settings: openbao

nodeRoles:
  nonVoter:
    environment: {BAO_RAFT_RETRY_JOIN_AS_NON_VOTER: "true"}

# 501 means that the node is not initialized, and 429 that it is a standby.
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
    sizes: {/data/voters: "${voters}", /data/non_voters: "${nonVoters}"}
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
  # A write blocks other writes to the same key until it commits. With long RTTs, four keys would make writes time out.
  keys: many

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
    namespaces:
      ask: POST /v1/sys/namespaces/tenant-${index}
      headers: {X-Vault-Token: "${secret.token}"}
      body: "{}"

snapshots:
  applied: {ask: GET /v1/sys/leader, value: /raft_applied_index}
  installed: Installed remote snapshot
  # Non-default, only with the DataSize suite: by default, OpenBao keeps 10,000 entries, and truncates its log after
  # 8,192 more, at most every 2 minutes.
  catchUp:
    writes: 3200
    pause: 2 s
    text: |-
      trailing_logs = 2048
      snapshot_threshold = 1024
      snapshot_interval = "1s"
  # The empty node joins by itself, and autopilot promotes it.
  replace:
    before:
      - ask: POST /v1/sys/storage/raft/remove-peer
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"server_id":"${node}"}'
    after:
      - ask: GET /v1/sys/storage/raft/autopilot/state
        headers: {X-Vault-Token: "${secret.token}"}
        where: {/data/healthy: "true"}
        sizes: {/data/voters: "${voters}"}
  # The empty cluster has the same seal key. Its own root token works until the backup replaces it.
  restore:
    backup:
      ask: GET /v1/sys/storage/raft/snapshot
      headers: {X-Vault-Token: "${secret.token}"}
    before:
      - ask: PUT /v1/sys/init
        body: '{"recovery_shares":1,"recovery_threshold":1}'
        keep: {interim: /root_token}
      - ask: POST /v1/sys/storage/raft/autopilot/configuration
        headers: {X-Vault-Token: "${secret.interim}"}
        body: '{"server_stabilization_time":"1s"}'
      - ask: GET /v1/sys/storage/raft/autopilot/state
        headers: {X-Vault-Token: "${secret.interim}"}
        where: {/data/healthy: "true"}
        sizes: {/data/voters: "${voters}"}
    upload:
      ask: POST /v1/sys/storage/raft/snapshot-force
      headers: {X-Vault-Token: "${secret.interim}"}
    after:
      - at: any
        ask: GET /v1/kv/data/set-up
        headers: {X-Vault-Token: "${secret.token}"}

# See applications/openbao.yaml.
application: openbao

# See procedures/openbao.yaml.
procedures: openbao
