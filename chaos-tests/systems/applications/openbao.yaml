# What applications ask of OpenBao and Vault. ${secret.token} must be allowed to mount engines and write policies.
# Unmounting an auth method revokes its tokens. Keys: docs/reference/application.md.
operations:
  # AppRole, with a service token, which is stored and has a lease.
  login:
    setup:
      - ask: PUT /v1/sys/policies/acl/${prefix}
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"policy":"path \"${prefix}-*\" {capabilities = [\"read\", \"update\"]}"}'
      - ask: POST /v1/sys/auth/${prefix}-service
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"type":"approle"}'
      - ask: POST /v1/auth/${prefix}-service/role/app
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"role_id":"app","token_type":"service","token_ttl":"1h","token_policies":"${prefix}"}'
      - ask: POST /v1/auth/${prefix}-service/role/app/secret-id
        headers: {X-Vault-Token: "${secret.token}"}
        keep: {serviceSecret: /data/secret_id}
    ask: POST /v1/auth/${prefix}-service/login
    headers: {X-Vault-Token: ""}
    body: '{"role_id":"app","secret_id":"${secret.serviceSecret}"}'
    keep: {token: /auth/client_token}
    teardown:
      - {ask: "DELETE /v1/sys/auth/${prefix}-service", headers: {X-Vault-Token: "${secret.token}"}, within: 10 min}
      - {ask: "DELETE /v1/sys/policies/acl/${prefix}", headers: {X-Vault-Token: "${secret.token}"}}

  # A batch token is not stored, and cannot be revoked. So these tokens have no policy, and expire after a second.
  login-batch:
    setup:
      - ask: POST /v1/sys/auth/${prefix}-batch
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"type":"approle"}'
      - ask: POST /v1/auth/${prefix}-batch/role/app
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"role_id":"app","token_type":"batch","token_ttl":"1s","token_no_default_policy":true}'
      - ask: POST /v1/auth/${prefix}-batch/role/app/secret-id
        headers: {X-Vault-Token: "${secret.token}"}
        keep: {batchSecret: /data/secret_id}
    ask: POST /v1/auth/${prefix}-batch/login
    headers: {X-Vault-Token: ""}
    body: '{"role_id":"app","secret_id":"${secret.batchSecret}"}'
    teardown:
      - {ask: "DELETE /v1/sys/auth/${prefix}-batch", headers: {X-Vault-Token: "${secret.token}"}}

  # 'write' is the descriptor's put, so that the checkers understand it.
  read:
    setup:
      - ask: POST /v1/sys/mounts/${prefix}-kv
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"type":"kv","options":{"version":"2"}}'
      - ask: POST /v1/${prefix}-kv/data/app
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"data":{"v":"${prefix}"}}'
    ask: GET /v1/${prefix}-kv/data/app
    headers: {X-Vault-Token: "${token}"}
    teardown:
      - {ask: "DELETE /v1/sys/mounts/${prefix}-kv", headers: {X-Vault-Token: "${secret.token}"}}

  renew:
    ask: POST /v1/auth/token/renew-self
    headers: {X-Vault-Token: "${token}"}
    body: '{"increment":${ttl}}'
    answers:
      - {status: 200, is: done}
      - {status: 403, is: absent}
      - {status: [400, 500], text: lease expired|token not found|invalid lease, is: absent}

  encrypt:
    setup:
      - ask: POST /v1/sys/mounts/${prefix}-transit
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"type":"transit"}'
      - {ask: "POST /v1/${prefix}-transit/keys/app", headers: {X-Vault-Token: "${secret.token}"}}
    ask: POST /v1/${prefix}-transit/encrypt/app
    headers: {X-Vault-Token: "${token}"}
    body: '{"plaintext":"${value|base64}"}'
    teardown:
      - {ask: "DELETE /v1/sys/mounts/${prefix}-transit", headers: {X-Vault-Token: "${secret.token}"}}

  # Non-default: EC keys, because generating an RSA key would take longer than the round trips.
  certificate:
    setup:
      - ask: POST /v1/sys/mounts/${prefix}-pki
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"type":"pki"}'
      - ask: POST /v1/${prefix}-pki/root/generate/internal
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"common_name":"${prefix}","key_type":"ec"}'
      - ask: POST /v1/${prefix}-pki/roles/app
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"allowed_domains":"longhaul.test","allow_subdomains":true,"key_type":"ec","ttl":"1h"}'
    ask: POST /v1/${prefix}-pki/issue/app
    headers: {X-Vault-Token: "${token}"}
    body: '{"common_name":"app.longhaul.test"}'
    teardown:
      - {ask: "DELETE /v1/sys/mounts/${prefix}-pki", headers: {X-Vault-Token: "${secret.token}"}, within: 10 min}

# The login of the probes and of a study's load. Like most real ones, it stores a service token and its lease. The
# server removes both after 5 s, so they do not pile up, and their removal is part of the load.
login:
  setup:
    # 400 means that an earlier attempt has succeeded without an answer.
    - ask: POST /v1/sys/auth/${prefix}-probe
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"type":"approle"}'
      status: [204, 400]
    # Logins that fail during an outage must not lock the role.
    - ask: POST /v1/sys/auth/${prefix}-probe/tune
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"user_lockout_config":{"lockout_disable":true}}'
    - ask: POST /v1/auth/${prefix}-probe/role/app
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"role_id":"app","token_type":"service","token_ttl":"5s","token_max_ttl":"5s"}'
    - ask: POST /v1/auth/${prefix}-probe/role/app/secret-id
      headers: {X-Vault-Token: "${secret.token}"}
      keep: {probeSecret: /data/secret_id}
  ask: POST /v1/auth/${prefix}-probe/login
  headers: {X-Vault-Token: ""}
  body: '{"role_id":"app","secret_id":"${secret.probeSecret}"}'

# An example. Set -Dapp.mix from your audit log.
mix: {read: 75, login: 10, renew: 10, write: 5}
renewal: renew

# From client.go and lifetime_watcher.go of github.com/openbao/openbao/api/v2 2.7.1. Those of
# github.com/hashicorp/vault/api 1.23.0 have the same values.
client: {timeout: 60 s, retries: 2, backoff: "linear:1s..1.5s", renewAfter: 73 %, retryOn: [412, 429, 503]}

# This level still logs the candidacies, but no requests.
quietLogs: {from: log_level = "trace", to: log_level = "debug"}
