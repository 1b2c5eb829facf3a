# Stretches compose.yaml across three continents. Keys: docs/reference/compose.md.
compose: compose.yaml
title: PostgreSQL with Patroni behind HAProxy
category: SQL database
topology: us-eu-ap
regions:
  us-east-1: [postgres1, etcd1, haproxy-1]
  eu-west-1: [postgres2, etcd2, haproxy-2]
  ap-northeast-1: [postgres3, etcd3, haproxy-3]
storesData: [postgres1, postgres2, postgres3]
failover: 35 s

clients:
  connect: haproxy:5432
  jdbc: jdbc:postgresql://${address}/postgres?user=postgres&password=${secret.PATRONI_SUPERUSER_PASSWORD|url}&connectTimeout=2&loginTimeout=5

setup:
  - ask: SQL create table if not exists kv (k text primary key, v text not null)
  - ask: SQL select count(*) as replicas, bool_or(sync_state = 'sync')::text as synchronous from pg_stat_replication
    where: {/0/replicas: "2", /0/synchronous: "true"}
    restored: yes
    within: 3 min

write:
  ask: SQL insert into kv values ('${key|sql}', '${value|sql}') on conflict (k) do update set v = excluded.v
read:
  ask: SQL select v from kv where k = '${key|sql}'
  value: /0/v
leader:
  at: [postgres1:8008, postgres2:8008, postgres3:8008]
  ask: GET /primary

# Where no registry is reachable, chaos-tests/images/build makes the second image of each list.
images:
  quay.io/coreos/etcd:v3.6.17: [quay.io/coreos/etcd:v3.6.17, longhaul/etcd:3.6.17]
  haproxy:2.6.12: [haproxy:2.6.12, longhaul/haproxy:2.6.12]
