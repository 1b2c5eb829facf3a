# The settings of Consul, and their defaults. Keys: docs/reference/descriptor.md.
format: hcl
rejects: 'invalid config key|invalid duration|expected type|cannot parse'
reserved: [server, ports, client_addr, log_json, log_level, read_replica]
names:
  raft_prevote_disabled: {default: false, affects: elections after a partition}
  leave_on_terminate: {default: false, affects: the quorum after a server stops}
  rpc_hold_timeout: {in: [performance], default: 7s, affects: how long requests wait for a new leader}
  leave_drain_time: {in: [performance], default: 5s, affects: requests while a server stops}
  gossip_lan.probe_interval: {default: 1s, affects: failure detection}
  gossip_lan.probe_timeout: {default: 500ms, affects: failure detection}
  gossip_lan.suspicion_mult: {default: 4, affects: failure detection}
  gossip_lan.gossip_interval: {default: 200ms, affects: failure detection}
  cleanup_dead_servers: {in: [autopilot], default: true, affects: the quorum after a failure}
  min_quorum: {in: [autopilot], default: 0, affects: the quorum after a failure}
  last_contact_threshold: {in: [autopilot], default: 200ms, affects: which servers count as healthy}
  max_trailing_logs: {in: [autopilot], default: 250, affects: which servers count as healthy}
  server_stabilization_time: {in: [autopilot], default: 10s, affects: how soon a new node votes}
  raft_snapshot_threshold: {default: 16384, affects: catch-up}
  raft_trailing_logs: {default: 10000}
  retry_interval: {default: 30s}
  disable_update_check: {default: false}
# Followers wait for up to three timeouts. The leader's lease is half a timeout, and must cover two RTTs.
cures:
  - cause: election
    settings: [{raft_multiplier: 5}, {raft_multiplier: 3}, {raft_multiplier: 2}, {raft_multiplier: 1}]
    lasts: 3000 * raft_multiplier + 1000
    if: [4 * rtt <= 1000 * raft_multiplier]
    price: Shorter network outages and stalls cause an election.
  - cause: lease
    settings: [{raft_multiplier: 2}, {raft_multiplier: 3}, {raft_multiplier: 5}, {raft_multiplier: 10}]
    lasts: 3000 * raft_multiplier + 1000
    if: [4 * rtt <= 1000 * raft_multiplier]
    price: Every failover takes longer.
