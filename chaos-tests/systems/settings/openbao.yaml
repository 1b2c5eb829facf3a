# The timing settings of OpenBao and Vault. Keys: docs/reference/descriptor.md.
title: OpenBao or Vault
source: https://openbao.org/docs/configuration/storage/raft/
format: hcl
file: "(?:\\b|_)storage[\"\\s:={\\[]+raft\"?[\\s:=]*[{\\[]\
  |(?s)\\A(?=.*\\blistener\\W+(?:tcp|unix)\\b)(?=.*\\b(?:storage|backend)[\"\\s:={\\[]+\\w+\"?[\\s:=]*[{\\[])"
blocks: [storage.raft, ha_storage.raft, backend.raft]
names:
  performance_multiplier: {default: 5, range: min / 1000}
range: {min: 1000 * performance_multiplier, max: 2000 * performance_multiplier, heartbeat: 100 * performance_multiplier}
failover: 3000 * performance_multiplier + 5000
rules:
  # The manual says that 0 selects the default, but the server multiplies its timeouts by 0.
  - {require: performance_multiplier >= 1, otherwise: refused, fix: {performance_multiplier: 5}}
  - {require: performance_multiplier <= 10, otherwise: unsupported, fix: {performance_multiplier: 10}}
