title: OpenBao on PostgreSQL with Patroni in two regions, with a synchronous standby and a tie-breaker in a third region
system: openbao-patroni-tuned
# The third region stores no secrets. Its node forwards requests while the link between the other two is cut. It never
# becomes active, because it would be slow so far from the primary.
sites:
  openbao: [1, 2, 3 (non-voter)]
  patroni: [1, 2]
  etcd: [1, 2, 3]
settings:
  ttl: {value: 20, reason: "Patroni replaces a lost primary after 20 s, the least that it allows."}
  loop_wait: {value: 4, reason: Patroni replaces or drops a lost standby sooner.}
  retry_timeout: {value: 8, reason: This is the longest outage of etcd that fits into the ttl.}
  wal_sender_timeout: {value: 5s, reason: Commits wait for a silent synchronous standby until the primary drops it.}
  wal_receiver_timeout: {value: 5s, reason: A standby reconnects soon after a network outage.}
  idle_in_transaction_session_timeout:
    value: 10s
    reason: Otherwise the open transactions of a lost node keep their locks for two hours.
