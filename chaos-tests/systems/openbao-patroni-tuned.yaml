# Like openbao-patroni-synchronous, with the HAProxy settings of the Barbican example, and one etcd member in each of three
# regions, whether they have a node or not. The deployments two-region-database and strict-database build on it.
like: openbao-patroni-synchronous
title: OpenBao on PostgreSQL with Patroni, synchronous replication and fast health checks
change:
  - {from: "inter 3s fall 3 rise 2", to: "inter 2s fall 2 rise 1"}
  - {from: "timeout check 5s", to: "retries 0"}
  # Of two standbys that have all commits, Patroni promotes the earlier one, so the third site is the last resort.
  - {from: "tags: {", to: "tags: {failover_priority: $((1000 - ${number})), "}
  # With quorum commit, redundancy is restored only when every standby counts.
  - {from: 'set(modes) == {"async"}', to: 'set(modes) == {"async"} or {"quorum", "async"} <= set(modes)'}
processes: {etcd: {regions: [1, 2, 3]}}
settings:
  fall: {reason: HAProxy leaves a failed primary after two checks.}
  rise: {reason: HAProxy uses a new primary after one check.}
  retries: {reason: "A connection to a failed primary fails at once, and OpenBao opens another."}

# With read-only sessions, a node cannot take the lock. It never becomes active, and only forwards requests.
nodeRoles:
  nonVoter:
    environment: {PGOPTIONS: "-c default_transaction_read_only=on"}
