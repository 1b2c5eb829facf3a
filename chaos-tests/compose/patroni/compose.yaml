# PostgreSQL with Patroni and etcd behind HAProxy, as a team might write it for a single host.
name: patroni-haproxy

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.6.17
  restart: always
  networks: [backend]
x-etcd-settings: &etcd-settings
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
x-postgres: &postgres
  build:
    context: .
    args:
      POSTGRES_IMAGE: ${POSTGRES_IMAGE:-postgres:15-bookworm}
      # Up to 3.0.2, Patroni can lose acknowledged writes: see docs/guides/incidents.md.
      PATRONI_VERSION: ${PATRONI_VERSION:-4.1.5}
  env_file: passwords.env
  restart: always
  networks: [backend]
  depends_on: [etcd1, etcd2, etcd3]

services:
  etcd1:
    <<: *etcd
    environment: {<<: *etcd-settings, ETCD_NAME: etcd1, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://etcd1:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://etcd1:2379"}
  etcd2:
    <<: *etcd
    environment: {<<: *etcd-settings, ETCD_NAME: etcd2, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://etcd2:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://etcd2:2379"}
  etcd3:
    <<: *etcd
    environment: {<<: *etcd-settings, ETCD_NAME: etcd3, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://etcd3:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://etcd3:2379"}
  postgres1: {<<: *postgres, hostname: postgres1}
  postgres2: {<<: *postgres, hostname: postgres2}
  postgres3: {<<: *postgres, hostname: postgres3}
  haproxy:
    image: haproxy:2.6.12
    deploy: {replicas: 3}
    restart: always
    networks: [frontend, backend]
    depends_on: [postgres1, postgres2, postgres3]
    ports: ["127.0.0.1::5432"]
    volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro]

networks:
  frontend: {}
  backend: {internal: true}
