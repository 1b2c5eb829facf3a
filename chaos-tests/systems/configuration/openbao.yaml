# The settings of OpenBao and Vault, and their defaults. Keys: docs/reference/descriptor.md.
format: hcl
rejects: 'unknown or unsupported field|[Ee]rror (loading configuration|parsing|initializing)'
# The server passes its storage block on without checking the names.
unchecked: [storage]
# Longhaul reads roles from the log, and places and unseals the nodes itself.
reserved:
  [log_level, log_format, log_file, seal, ha_storage, disable_clustering, listener.tcp.tls_disable,
   storage.postgresql.ha_enabled, storage.raft.retry_join_as_non_voter]
names:
  disable_standby_reads:
    {default: false, only: openbao, localReads: false, affects: whether a partitioned standby accepts revoked tokens}
  disable_cache: {default: false, affects: read latency}
  cache_size: {default: 131072, affects: read latency}
  default_max_request_duration: {default: 90s, affects: how long a request can hang}
  default_lease_ttl: {default: 768h}
  max_lease_ttl: {default: 768h}
  disable_mlock: {default: false}
  http_read_timeout: {in: [listener.tcp], default: 30s}
  http_idle_timeout: {in: [listener.tcp], default: 5m}
  max_request_duration: {in: [listener.tcp], default: 90s}
  max_request_size: {in: [listener.tcp], default: 33554432}
  autopilot_reconcile_interval:
    {in: [storage.raft, ha_storage.raft, backend.raft], default: 10s, affects: how soon a new node votes}
  autopilot_update_interval:
    {in: [storage.raft, ha_storage.raft, backend.raft], default: 2s, affects: how soon a new node votes}
  snapshot_threshold: {in: [storage.raft, ha_storage.raft, backend.raft], default: 8192, affects: catch-up}
  snapshot_interval: {in: [storage.raft, ha_storage.raft, backend.raft], default: 120s, affects: catch-up}
  trailing_logs: {in: [storage.raft, ha_storage.raft, backend.raft], default: 10000, affects: catch-up}
  max_entry_size: {in: [storage.raft], default: 1048576}
  max_parallel:
    {in: [storage.postgresql, backend.postgresql], default: 128, affects: how many requests reach the database at once}
  # Unset, this leaves Go's limit of two in place.
  max_idle_connections:
    {in: [storage.postgresql, backend.postgresql], default: 2, affects: latency between the server and the database}
  max_connect_retries: {in: [storage.postgresql], default: 1}
# Followers wait for up to three timeouts. The leader's lease is half a timeout, and must cover two RTTs.
cures:
  - cause: election
    settings: [{performance_multiplier: 5}, {performance_multiplier: 3}, {performance_multiplier: 2}, {performance_multiplier: 1}]
    lasts: 3000 * performance_multiplier + 1000
    if: [4 * rtt <= 1000 * performance_multiplier]
    price: Shorter network outages and stalls cause an election.
  - cause: lease
    settings: [{performance_multiplier: 2}, {performance_multiplier: 3}, {performance_multiplier: 5}, {performance_multiplier: 10}]
    lasts: 3000 * performance_multiplier + 1000
    if: [4 * rtt <= 1000 * performance_multiplier]
    price: Every failover takes longer.
