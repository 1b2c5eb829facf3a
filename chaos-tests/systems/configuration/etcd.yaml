# The settings of etcd, and their defaults. Keys: docs/reference/descriptor.md.
format: flags
variablePrefix: ETCD_
rejects: 'flag provided but not defined|invalid (boolean )?value'
reserved: [config-file, logger, log-outputs, log-level, initial-cluster-state, force-new-cluster]
names:
  election-timeout: {default: 1000}
  heartbeat-interval: {default: 100}
  pre-vote: {default: true, affects: elections after a partition}
  initial-election-tick-advance: {default: true, affects: elections after a restart}
  strict-reconfig-check: {default: true, affects: the safety of membership changes}
  unsafe-no-fsync: {default: false, affects: whether acknowledged writes survive a crash}
  grpc-keepalive-interval: {default: 2h, affects: how soon dead connections close}
  grpc-keepalive-timeout: {default: 20s, affects: how soon dead connections close}
  snapshot-count: {default: 10000}
  quota-backend-bytes: {default: 0}
  max-request-bytes: {default: 1572864}
  auto-compaction-mode: {default: periodic, values: [periodic, revision]}
  auto-compaction-retention: {default: 0}
  warning-apply-duration: {default: 100ms}
  warning-unary-request-duration: {default: 300ms}
# etcd's tuning guide asks for an election timeout of ten RTTs.
cures:
  - cause: election
    settings: [{election-timeout: 2500, heartbeat-interval: 250}, {election-timeout: 1000, heartbeat-interval: 100}]
    lasts: 2 * election-timeout + 1000
    if: [10 * rtt <= election-timeout]
    price: Shorter network outages and disk stalls cause an election.
  - cause: lease
    settings: [{election-timeout: 2500, heartbeat-interval: 250}, {election-timeout: 5000, heartbeat-interval: 500}]
    lasts: 2 * election-timeout + 1000
    if: [10 * rtt <= election-timeout]
    price: Every failover takes longer.
