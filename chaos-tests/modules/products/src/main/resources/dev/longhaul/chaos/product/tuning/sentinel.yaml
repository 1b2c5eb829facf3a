# Sentinel. Keys: common.yaml.
files: ['down-after-milliseconds|failover-timeout', 'monitor = \S+\s+\S+\s+\S+']
product: sentinel
program: '.*(sentinel|redis|valkey).*'
members: '@members'
identity: '@resource|monitor'
wrappers:
  # Charts and operators
  - at: sentinel
    when: enabled = false
    as: other
    doubt: These values do not start Sentinel. Other values can start it, or the cluster has no failover. Set sentinel.enabled to true.
  - {at: 'downAfterMilliseconds|down-after-milliseconds', as: setting, name: down-after-milliseconds}
  - {at: '(?i)\w*sentinel.*\.failover-?timeout', as: setting, name: failover-timeout}
  - {at: 'sentinel\.customConfig', as: configuration, unknown: 'The chart, operator or image has its own defaults.'}
systems: [{system: valkey}]
compared:
  parallel-syncs: {default: 1, affects: how many replicas are unavailable after a failover}
  master-reboot-down-after-period: {default: 0, affects: failover after a restart}
checks:
  - {when: include, unknown: The file includes another file.}
  - {when: 'not @document', unknown: 'The chart, operator or image has its own defaults.'}
  - difference: >-
      The test runs Valkey with its default persistence and replication, and with one Sentinel beside each server. The
      quorum is a majority of them.
