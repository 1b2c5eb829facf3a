# Valkey with Sentinel, as a team might write it for a single host.
name: valkey-sentinel

x-server: &server
  image: valkey/valkey:9.1.0
  restart: always
  secrets: [password]
  environment: {PRIMARY: 172.29.47.11}
  volumes: [./start.sh:/start.sh:ro]
  command: [sh, /start.sh, server]
  healthcheck: {test: "valkey-cli ping 2>&1 | grep -q NOAUTH", interval: 1s, retries: 30}

services:
  valkey1: {<<: *server, networks: {default: {ipv4_address: 172.29.47.11}}}
  valkey2: {<<: *server, networks: {default: {ipv4_address: 172.29.47.12}}}
  valkey3: {<<: *server, networks: {default: {ipv4_address: 172.29.47.13}}}
  sentinel:
    <<: *server
    deploy: {replicas: 3}
    command: [sh, /start.sh, sentinel]
    healthcheck: {test: [CMD, valkey-cli, -p, "26379", ping], interval: 1s, retries: 30}
    depends_on:
      valkey1: {condition: service_healthy}
      valkey2: {condition: service_healthy}
      valkey3: {condition: service_healthy}

networks:
  default:
    ipam: {config: [{subnet: 172.29.47.0/24}]}

secrets:
  password: {file: password.txt}
