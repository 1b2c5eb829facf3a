# The timing settings of Sentinel for Valkey and Redis, in milliseconds. Keys: docs/reference/descriptor.md.
title: Sentinel
source: https://valkey.io/topics/sentinel/
format: sentinel
file: '(?i)^[ \t]*sentinel[ \t]+(?:monitor|down-after-milliseconds)[ \t]'
command: '\bSENTINEL_DOWN_AFTER|_SENTINEL_(?:DOWN_AFTER|QUORUM)|--sentinel down-after'
write: sentinel ${name} main ${value}
# Sentinel reads no variables. These are the names that images' start scripts use.
names:
  down-after-milliseconds:
    default: 30000
    variables: [REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS, '[A-Z_]{0,30}DOWN_?AFTER[A-Z_]{0,20}']
  failover-timeout:
    default: 180000
    variables: [REDIS_SENTINEL_FAILOVER_TIMEOUT, '[A-Z_]{0,30}SENTINEL_FAILOVER(?:_TIMEOUT)?']
range:
  min: down-after-milliseconds
  max: down-after-milliseconds
  heartbeat: lesser(1000, down-after-milliseconds - 1)
failover: down-after-milliseconds + 10000
rules:
  - {require: down-after-milliseconds >= 1, otherwise: refused, fix: {down-after-milliseconds: 30000}}
  - {require: failover-timeout >= 1, otherwise: refused, fix: {failover-timeout: 180000}}
