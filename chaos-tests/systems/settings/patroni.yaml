# The timing settings of Patroni, in seconds. Keys: docs/reference/descriptor.md.
title: Patroni
source: https://patroni.readthedocs.io/en/latest/dynamic_configuration.html
note: >-
  Patroni reads bootstrap.dcs only when it creates a cluster. For a running cluster, pass the output of
  'patronictl show-config', and make changes with 'patronictl edit-config'.
format: yaml
file: '^(?:loop_wait|retry_timeout):|^bootstrap:\s+dcs:|(?s)\A(?=.*^(?:scope|restapi):)(?=.*^(?:bootstrap|postgresql):)'
command: '\b(?:PATRONI_SCOPE|SPILO_CONFIGURATION|KUBERNETES_SCOPE_LABEL)\b'
blocks: [bootstrap.dcs]
excerpt: '(?s)\A(?!.*^(?:scope|name|restapi|bootstrap):)'
between: "\n    "
names:
  ttl: {default: 30, range: max / 1000}
  loop_wait: {default: 10, range: (max - min) / 1000}
  retry_timeout: {default: 10}
switches: [failsafe_mode]
# The lease expires ttl after its last renewal. Longhaul's heartbeat interval must be below the minimum.
range:
  min: 1000 * (ttl - loop_wait)
  max: 1000 * ttl
  heartbeat: lesser(1000 * loop_wait, 1000 * (ttl - loop_wait) - 1)
failover: 1000 * (ttl + loop_wait + 5)
adjustsSince: 3.2.0
rules:
  - {require: loop_wait >= 1, otherwise: {loop_wait: 1}, fix: {loop_wait: 1}}
  - {require: retry_timeout >= 3, otherwise: {retry_timeout: 3}, fix: {retry_timeout: 3}}
  - {require: ttl >= 20, otherwise: {ttl: 20}, fix: {ttl: 20}}
  - {require: 1 + 2 * retry_timeout <= ttl, otherwise: {loop_wait: 1, retry_timeout: (ttl - 1) / 2}}
  - require: loop_wait + 2 * retry_timeout <= ttl
    otherwise: {loop_wait: ttl - 2 * retry_timeout}
    fix: {ttl: loop_wait + 2 * retry_timeout}
