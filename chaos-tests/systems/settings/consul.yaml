# The timing settings of Consul. Keys: docs/reference/descriptor.md.
title: Consul
source: https://developer.hashicorp.com/consul/docs/reference/architecture/server
format: hcl
# Nomad has the same keys, but in a 'server' block.
file: '(?s)\A(?!.*\bserver["\s:=]*\{)(?=.*\b(?:(?:raft_multiplier|bootstrap_expect)"?\s*[=:]|server"?\s*[=:]\s*true))'
command: '--bootstrap-expect\b'
blocks: [performance]
write: performance { ${name} = ${value} }
names:
  raft_multiplier: {default: 5, range: min / 1000}
range: {min: 1000 * raft_multiplier, max: 2000 * raft_multiplier, heartbeat: 100 * raft_multiplier}
failover: 3000 * raft_multiplier + 5000
rules:
  - {require: raft_multiplier >= 1, otherwise: refused, fix: {raft_multiplier: 5}}
  - {require: raft_multiplier <= 10, otherwise: refused, fix: {raft_multiplier: 10}}
