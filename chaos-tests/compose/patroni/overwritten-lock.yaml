# patroni/patroni#2689: up to 3.0.2, a primary that returns from a partition overwrites its successor's lock.
# Any server can be the first primary, so each region is partitioned in turn.
# A partition outlasts wal_sender_timeout, so that the old primary has shut down and is renewing its lock at the heal.
title: A primary returns from a partition after its lease has expired
system: longhaul.yaml
topology: us-eu-ap
workload: {puts: 0.5, rate: 2, timeout: 5s}
schedule:
  - {at: 5s, fault: partition, target: region us-east-1, for: 80s}
  - {at: 115s, fault: partition, target: region eu-west-1, for: 80s}
  - {at: 225s, fault: partition, target: region ap-northeast-1, for: 80s}
length: 335s
