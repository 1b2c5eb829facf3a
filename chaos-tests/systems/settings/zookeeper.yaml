# The timing settings of ZooKeeper. The defaults are those of its sample file. Keys: docs/reference/descriptor.md.
title: ZooKeeper
source: https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
format: properties
file: '^[ \t]*(?:tickTime|initLimit|syncLimit)[ \t]*[=: ]'
command: '\bZOO_(?:TICK_TIME|INIT_LIMIT|SYNC_LIMIT|SERVERS)\b'
# The variables are those of the official image.
names:
  tickTime: {default: 2000, absent: 3000, variables: [ZOO_TICK_TIME]}
  initLimit: {default: 10, absent: 0, variables: [ZOO_INIT_LIMIT]}
  syncLimit: {default: 5, absent: 0, variables: [ZOO_SYNC_LIMIT]}
range: {min: tickTime * syncLimit, max: tickTime * syncLimit, heartbeat: "lesser(tickTime, tickTime * syncLimit / 2)"}
failover: tickTime * syncLimit + 5000
rules:
  - {require: tickTime >= 1, otherwise: refused, fix: {tickTime: 2000}}
  - {require: initLimit >= 1, otherwise: refused, fix: {initLimit: 10}}
  - {require: syncLimit >= 1, otherwise: refused, fix: {syncLimit: 5}}
