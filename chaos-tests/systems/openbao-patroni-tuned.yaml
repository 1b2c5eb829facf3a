# Like openbao-patroni-synchronous, with the HAProxy settings of the Barbican example, and one etcd member in each of three
# regions, whether they have a node or not.
like: openbao-patroni-synchronous
title: OpenBao on PostgreSQL with Patroni, synchronous replication and fast health checks
change:
  - {from: "inter 3s fall 3 rise 2", to: "inter 2s fall 2 rise 1"}
  - {from: "timeout check 5s", to: "retries 0"}
processes: {etcd: {regions: [1, 2, 3]}}
settings:
  fall: {reason: HAProxy leaves a failed primary after two checks.}
  rise: {reason: HAProxy uses a new primary after one check.}
  retries: {reason: "A connection to a failed primary fails at once, and OpenBao opens another."}
