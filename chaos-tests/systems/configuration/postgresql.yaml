# The settings of PostgreSQL 15, and their defaults. Keys: docs/reference/descriptor.md.
format: flags
nested: no
rejects: 'unrecognized configuration parameter|invalid value for parameter|outside the valid range|requires a \w+ value'
reserved:
  [listen_addresses, port, data_directory, unix_socket_directories, primary_conninfo, log_timezone, log_line_prefix,
   log_destination, logging_collector]
names:
  wal_sender_timeout: {default: 60s, affects: how long commits wait for an unreachable standby}
  wal_receiver_timeout: {default: 60s, affects: how soon a standby reconnects}
  wal_receiver_status_interval: {default: 10s, affects: how soon a standby reports}
  wal_retrieve_retry_interval: {default: 5s, affects: how soon a standby reconnects}
  synchronous_commit:
    {default: "on", values: [local, remote_write, remote_apply], affects: whether acknowledged writes can be lost}
  fsync: {default: "on", affects: whether acknowledged writes can be lost}
  full_page_writes: {default: "on", affects: whether data survives a crash}
  wal_keep_size: {default: 0, affects: whether a standby can catch up}
  max_slot_wal_keep_size: {default: -1, affects: whether a standby can catch up}
  max_connections: {default: 100, affects: how many clients can connect}
  tcp_keepalives_idle: {default: 0, affects: how soon dead connections close}
  tcp_keepalives_interval: {default: 0, affects: how soon dead connections close}
  tcp_keepalives_count: {default: 0, affects: how soon dead connections close}
  tcp_user_timeout: {default: 0, affects: how soon dead connections close}
  statement_timeout: {default: 0, affects: how long a request can hang}
  lock_timeout: {default: 0, affects: how long a request can hang}
  idle_in_transaction_session_timeout: {default: 0, affects: how long a dead client holds its locks}
  checkpoint_timeout: {default: 5min, affects: how long crash recovery takes}
  max_wal_size: {default: 1GB, affects: how long crash recovery takes}
  commit_delay: {default: 0, affects: write latency}
  hot_standby_feedback: {default: "off"}
  max_standby_streaming_delay: {default: 30s}
  max_wal_senders: {default: 10}
  shared_buffers: {default: 128MB}
  work_mem: {default: 4MB}
