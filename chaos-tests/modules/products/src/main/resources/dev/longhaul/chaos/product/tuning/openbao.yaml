# OpenBao and Vault. Keys: common.yaml.
files:
  - '(storage|ha_storage|backend)\.raft'
  - '(storage|ha_storage|backend)\.[^.]+ and listener\.(tcp|unix)'
  - '(ha_)?storage\.(consul|etcd|zookeeper|postgresql|mysql|dynamodb|spanner)\.(address|connection_url|ha_enabled|path)'
product: '(?<!ansible.)vault|openbao|\bbao\b'
program: '(open)?bao(-ubi)?|vault(-enterprise)?'
members: '@members'
identity: '@resource|@document'
wrappers:
  # The vendors' charts use one of three configurations.
  - at: server
    when: 'ha.enabled = false and ha.raft|standalone'
    read: standalone.config
    default: &raft 'storage "raft" {}'
    as: configuration
    error: >-
      these values start a single server, which has no failover. For a Raft cluster, set server.ha.enabled and
      server.ha.raft.enabled to true.
  - {at: server, when: 'ha.enabled = true and ha.raft.enabled = true', read: ha.raft.config, default: *raft, as: configuration}
  - at: server
    when: 'ha.raft.(config|enabled) and not ha.raft.enabled = false and not ha.config'
    read: ha.raft.config
    default: *raft
    as: configuration
    warning: >-
      The chart uses server.ha.raft.config only if server.ha.enabled and server.ha.raft.enabled are true. Longhaul
      assumes that other values set them.
  - {at: server, when: 'ha.(config|enabled)', read: ha.config, default: 'storage "consul" { path = "vault" }', as: configuration}
  - {at: server, when: standalone.config, read: standalone.config, as: configuration, difference: The chart starts a single server.}
  - {at: 'server\.(standalone|ha|ha\.raft)\.config|injector|csi|externalConfig', as: ignored}
  - {at: 'server\.ha\.replicas|^spec\.size', as: fact, name: members}
systems:
  - system: openbao-patroni-strict
    when: '(storage|backend)\.postgresql and not \w+\.raft and disable_standby_reads|seal\.static|initialize|\$BAO_\w+'
  - system: openbao-patroni-strict
    when: '(storage|backend)\.postgresql and not \w+\.raft and @file|@wrapper|@image|listener\.tcp\.tls_cert_file = .*bao.*'
  - {system: vault-patroni, when: '(storage|backend)\.postgresql and not \w+\.raft'}
  - {system: openbao, when: 'disable_standby_reads = true|1'}
  - {system: openbao-standby-reads, when: '@file|@wrapper = .*bao.*'}
  - {system: openbao-standby-reads, when: '@image = (.*/)?(open)?bao[\w-]*([:@].*)?'}
  - {system: vault, when: '@image = (.*/)?vault(-enterprise)?(:.*)?'}
  - {system: openbao-standby-reads, when: 'disable_standby_reads|seal\.static|initialize|\$BAO_\w+'}
  - {system: openbao-standby-reads, when: '\w+\.raft\.path|listener\.tcp\.tls_cert_file = (.*/)?(open)?bao\b.*'}
  - {system: vault}
preVote: [{product: OpenBao, since: '2.1'}, {product: Vault, since: '1.18'}]
lists: [openbao]
compared:
  seal: {in: [''], default: shamir, affects: how a restarted node is unsealed}
  disable_clustering: {in: [''], default: false, affects: request forwarding}
  autopilot_redundancy_zone: {default: not set, affects: which nodes vote}
  retry_join_as_non_voter: {default: false, affects: which nodes vote}
checks:
  - when: '(storage|backend)\.raft and ha_storage|ha_backend'
    conflict: The server does not start with ha_storage beside storage "raft". Remove ha_storage.
  - when: 'ha_storage\.raft and not storage\.raft'
    difference: Your file uses Raft only for the lock. The test also stores the data in Raft, so it omits your storage backend.
  - when: 'seal\.(?!static|shamir)\w+'
    difference: Your seal depends on an external key service, which the test omits.
  - when: '(storage|backend)\.postgresql and not \w+\.raft|ha_storage|ha_backend and not \w+\.postgresql\.ha_enabled = true|1'
    error: storage "postgresql" has no failover without a lock. Add ha_enabled = "true" to that block.
  - when: &postgresql '(storage|backend)\.postgresql and not \w+\.raft and not ha_storage\.(?!postgresql)\w+'
    untimed: >-
      the file has no storage "raft" block. Failover depends on a lock in PostgreSQL, and on the database's own failover.
      To measure both, pass the server's file to 'longhaul decision'.
  - when: *postgresql
    difference: The file does not describe the database, so the test uses that of the chosen system.
  - when: 'not \w+\.raft and (ha_)?(storage|backend)\.consul and not ha_storage\.(?!consul)\w+'
    error: >-
      the file has no storage "raft" block. Failover depends on a lock in Consul: a standby waits for session_ttl (15 s
      by default, which Consul may double), and then for a lock delay of 15 s. Consul's raft_multiplier changes neither.
      To measure it, put Vault and Consul in a Compose project, and run 'longhaul init compose.yaml'.
  - when: 'not \w+\.raft and (ha_)?(storage|backend)\.etcd and not ha_storage\.(?!etcd)\w+'
    error: >-
      the file has no storage "raft" block. Failover depends on a lock in etcd, which expires after lock_timeout (15 s by
      default), and not on etcd's election timeout. To measure it, put Vault and etcd in a Compose project, and run
      'longhaul init compose.yaml'.
  - when: '(storage|backend)\.(file|inmem|s3|azure) and not ha_storage|ha_backend|\w+\.raft'
    error: >-
      the file has no storage "raft" block, and its storage backend has no failover. To test a Raft cluster, run
      'longhaul run --systems vault' or 'longhaul run --systems openbao'.
  - when: 'not \w+\.raft and ha_storage\.(?!postgresql)\w+'
    error: &lock >-
      the file has no storage "raft" block, so failover depends on the storage backend's lock. To measure it, put the
      servers and the backend in a Compose project, and run 'longhaul init compose.yaml'.
  - {when: 'not (storage|ha_storage|backend)\.raft|(storage|backend)\.postgresql', error: *lock}
