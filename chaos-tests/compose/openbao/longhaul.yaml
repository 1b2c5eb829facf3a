# Stretches compose.yaml across three continents. Keys: docs/reference/compose.md.
compose: compose.yaml
title: OpenBao behind HAProxy
category: secrets manager
topology: us-eu-ap
regions:
  us-east-1: [bao1, haproxy]
  eu-west-1: [bao2]
  ap-northeast-1: [bao3]
storesData: [bao1, bao2, bao3]
failover: 20 s

clients:
  connect: haproxy:8200
  headers: {X-Vault-Token: "${secret.token}"}

setup:
  - at: bao1:8200
    ask: PUT /v1/sys/init
    body: '{"secret_shares": 1, "secret_threshold": 1}'
    keep: {key: /keys/0, token: /root_token}
  - at: [bao1:8200, bao2:8200, bao3:8200]
    ask: PUT /v1/sys/unseal
    body: '{"key": "${secret.key}"}'
    restart: yes
  # Wait in a separate step, because a joining server that gets its key twice can later cause split-brain.
  - at: [bao1:8200, bao2:8200, bao3:8200]
    ask: GET /v1/sys/seal-status
    where: {/sealed: "false"}
    restart: yes
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type": "kv"}'
  # A new server becomes a voter only after it has been stable for a while.
  - ask: GET /v1/sys/storage/raft/autopilot/state
    headers: {X-Vault-Token: "${secret.token}"}
    where: {/data/failure_tolerance: "1"}
    restored: yes

write:
  ask: POST /v1/kv/${key}
  body: '{"v": "${value|json}"}'
read:
  ask: GET /v1/kv/${key}
  value: /data/v
leader:
  at: [bao1:8200, bao2:8200, bao3:8200]
  ask: GET /v1/sys/health

# Where no registry is reachable, chaos-tests/images/build makes the second image of each list.
images:
  openbao/openbao:2.7.2: [openbao/openbao:2.7.2, longhaul/openbao:2.7.2]
  haproxy:2.6.12: [haproxy:2.6.12, longhaul/haproxy:2.6.12]

# For -Dsuites=Maintenance. Keys: docs/reference/procedures.md.
procedures:
  restart:
    steps: [{do: step_down}, {do: clean_restart}, {do: wait, for: 10s}]
  step-down:
    steps:
      - {do: request, step: ask to step down, ask: PUT /v1/sys/step-down, headers: {X-Vault-Token: "${secret.token}"}}
