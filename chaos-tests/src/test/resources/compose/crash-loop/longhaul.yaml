compose: compose.yaml
title: OpenBao with transit auto-unseal
topology: aws-us-3
regions:
  us-east-1: [bao1, unsealer]
  us-east-2: [bao2]
  us-west-2: [bao3]
failover: 5 s
clients:
  connect: [bao1:8200, bao2:8200, bao3:8200]
  headers: {X-Vault-Token: "${secret.token}"}
setup:
  - at: unsealer:8200
    ask: PUT /v1/sys/init
    body: '{"secret_shares": 1, "secret_threshold": 1}'
    keep: {share: /keys/0, admin: /root_token}
  - at: unsealer:8200
    ask: PUT /v1/sys/unseal
    body: '{"key": "${secret.share}"}'
    restart: yes
  - at: unsealer:8200
    ask: POST /v1/sys/mounts/transit
    headers: {X-Vault-Token: "${secret.admin}"}
    body: '{"type": "transit"}'
  - at: unsealer:8200
    ask: POST /v1/transit/keys/unseal
    headers: {X-Vault-Token: "${secret.admin}"}
    body: '{}'
  - at: unsealer:8200
    ask: POST /v1/auth/token/create
    headers: {X-Vault-Token: "${secret.admin}"}
    body: '{"id": "example-unseal-token", "policies": ["root"]}'
  - at: bao1:8200
    ask: PUT /v1/sys/init
    body: '{"recovery_shares": 1, "recovery_threshold": 1}'
    keep: {token: /root_token}
    within: 40s
  - ask: POST /v1/sys/storage/raft/autopilot/configuration
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"server_stabilization_time": "1s"}'
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type": "kv"}'
  - ask: GET /v1/sys/storage/raft/autopilot/state
    headers: {X-Vault-Token: "${secret.token}"}
    where: {/data/healthy: "true"}
    sizes: {/data/voters: "3"}
    restored: yes
    within: 40s
write:
  ask: POST /v1/kv/${key}
  body: '{"v": "${value|json}"}'
read:
  ask: GET /v1/kv/${key}
  value: /data/v
leader:
  at: [bao1:8200, bao2:8200, bao3:8200]
  ask: GET /v1/sys/leader
  where: {/is_self: "true"}
images:
  openbao/openbao:2.7.2: [openbao/openbao:2.7.2, longhaul/openbao:2.7.2]
