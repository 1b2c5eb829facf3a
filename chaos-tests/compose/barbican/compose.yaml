# OpenStack Barbican on PostgreSQL with Patroni. Each API node has its own HAProxy.
# For tests only: there is no Keystone, so requests are not authenticated, and the keys and passwords are public.
name: barbican

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.6.17
  restart: always
x-etcd-settings: &etcd-settings
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
x-postgres: &postgres
  build: {context: ., dockerfile: patroni.Dockerfile, args: {POSTGRES_IMAGE: "${POSTGRES_IMAGE:-postgres:15-bookworm}"}}
  env_file: passwords.env
  restart: always
  depends_on: [etcd1, etcd2, etcd3]
x-haproxy: &haproxy
  image: haproxy:2.6.12
  restart: always
  depends_on: [postgres1, postgres2, postgres3]
  volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro]
x-barbican: &barbican
  build: {context: ., args: {BASE: "${DEBIAN_IMAGE:-debian:bookworm-slim}"}}
  restart: always
  ports: ["127.0.0.1::9311"]
x-barbican-settings: &barbican-settings
  PYTHONWARNINGS: ignore
  HOME: /tmp
  OS_SIMPLE_CRYPTO_PLUGIN__KEK: ZXhhbXBsZS1rZXktZXhhbXBsZS1rZXktZXhhbXBsZS0=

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
  haproxy1: *haproxy
  haproxy2: *haproxy
  haproxy3: *haproxy
  # Without connect_timeout, a server whose threads connect during a failover can hang.
  barbican1:
    <<: *barbican
    depends_on: [haproxy1]
    environment: {<<: *barbican-settings, OS_DEFAULT__DB_AUTO_CREATE: "true", OS_DEFAULT__SQL_CONNECTION: "postgresql://postgres:example-superuser-password@haproxy1:5432/postgres?connect_timeout=5"}
  barbican2:
    <<: *barbican
    depends_on: [haproxy2]
    environment: {<<: *barbican-settings, OS_DEFAULT__SQL_CONNECTION: "postgresql://postgres:example-superuser-password@haproxy2:5432/postgres?connect_timeout=5"}
  barbican3:
    <<: *barbican
    depends_on: [haproxy3]
    environment: {<<: *barbican-settings, OS_DEFAULT__SQL_CONNECTION: "postgresql://postgres:example-superuser-password@haproxy3:5432/postgres?connect_timeout=5"}
