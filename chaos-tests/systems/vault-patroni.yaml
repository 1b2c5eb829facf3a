# Like openbao-patroni-strict, with HashiCorp Vault. Read the note on its license in vault.yaml.
like: openbao-patroni-strict
title: HashiCorp Vault on PostgreSQL with Patroni and strict synchronous replication
version: 2.0.1
licence: BUSL-1.1
change:
  - {from: bao server, to: vault server}
  - {from: openbao, to: vault}
  - {from: OpenBao, to: Vault}
  # Vault has no static seal, and its standbys serve no reads.
  - {from: 'seal "static" {', to: 'seal "shamir" {'}
  - {from: 'current_key_id = "${run}"', to: ""}
  - {from: 'current_key = "${secret.seal}"', to: ""}
  - {from: disable_standby_reads = true, to: disable_mlock = true}
  - {from: 'max_connect_retries = "0"', to: ""}
  - {from: "shipped: local", to: ""}
  # Vault does not create its tables.
  - {from: "initdb: [", to: "post_bootstrap: psql -v ON_ERROR_STOP=1 -f /tables.sql\n          initdb: ["}

processes:
  vault:
    images: ["hashicorp/vault:2.0.1", "longhaul/vault:2.0.1"]
    build: vault
    capabilities: [IPC_LOCK]
  patroni:
    files:
      /tables.sql: |
        create table vault_kv_store (parent_path text collate "C" not null, path text collate "C", key text collate "C",
          value bytea, primary key (path, key));
        create index on vault_kv_store (parent_path);
        create table vault_ha_locks (ha_key text collate "C" primary key, ha_identity text collate "C" not null,
          ha_value text collate "C", valid_until timestamptz not null);

configuration:
  vault: {like: openbao}

settings:
  disable_mlock: {testbed: yes, reason: A container may not lock its memory.}

# 501 means that the node is not initialized, 503 that it is sealed, and 429 that it is a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501, 503]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"secret_shares":1,"secret_threshold":1}'
    keep: {token: /root_token, key: /keys_base64/0}
  - at: each
    restart: yes
    ask: PUT /v1/sys/unseal
    body: '{"key":"${secret.key}"}'
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type":"kv","options":{"version":"2"}}'
  - at: each
    ask: POST /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"data":{"v":"${node}"}}'

application: openbao
