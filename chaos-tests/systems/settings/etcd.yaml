# The timing settings of etcd, in milliseconds. Keys: docs/reference/descriptor.md.
title: etcd
source: https://etcd.io/docs/v3.5/tuning/
format: yaml
file: '(?:^|")(?:initial-cluster|(?:listen|advertise)-(?:peer|client)-urls|election-timeout|heartbeat-interval)"?:'
command: "--(?:initial-cluster|listen-(?:peer|client)-urls|election-timeout|heartbeat-interval)\\b\
  |\\bETCD_(?:INITIAL_CLUSTER|LISTEN_(?:PEER|CLIENT)_URLS|ELECTION_TIMEOUT|HEARTBEAT_INTERVAL)\\b"
onlyFile: '--config-file\b|\bETCD_CONFIG_FILE=["'']?[^\s"'']'
flags: true
names:
  heartbeat-interval: {default: 100, variables: [ETCD_HEARTBEAT_INTERVAL], range: heartbeat}
  election-timeout: {default: 1000, variables: [ETCD_ELECTION_TIMEOUT], range: min}
# etcd rounds the timeout down to whole heartbeat intervals.
range:
  min: election-timeout / heartbeat-interval * heartbeat-interval
  max: 2 * (election-timeout / heartbeat-interval * heartbeat-interval)
  heartbeat: heartbeat-interval
# A request to a failed leader times out after 5 s plus twice the election timeout.
failover: 2 * election-timeout + 8000
rules:
  - {require: heartbeat-interval >= 1, otherwise: refused, fix: {heartbeat-interval: 100}}
  - require: election-timeout >= 5 * heartbeat-interval
    otherwise: refused
    fix: {election-timeout: 10 * heartbeat-interval}
  - require: election-timeout <= 50000
    otherwise: refused
    fix: {election-timeout: 50000, heartbeat-interval: "lesser(heartbeat-interval, 5000)"}
