# Stretches compose.yaml across three continents. Keys: docs/reference/compose.md.
compose: compose.yaml
title: Valkey with Sentinel
category: in-memory data store
topology: us-eu-ap
regions:
  us-east-1: [valkey1, sentinel-1]
  eu-west-1: [valkey2, sentinel-2]
  ap-northeast-1: [valkey3, sentinel-3]
storesData: [valkey1, valkey2, valkey3]
failover: 10 s

# Each command asks the nearest Sentinel for the primary, and then connects to it.
clients:
  connect: sentinel:26379
  image: valkey1
  environment: {PASSWORD: "${secret.password}"}
  copy: [primary.sh]

setup:
  - at: sentinel
    ask: EXEC valkey-cli -p 26379 info sentinel
    text: status=ok.*slaves=2,sentinels=3
  - ask: RUN sh primary.sh info replication
    text: connected_slaves:2
    restored: yes

write:
  ask: RUN sh primary.sh set ${key} ${value}
  text: ^OK$
read:
  ask: RUN sh primary.sh get ${key}

# Where no registry is reachable, chaos-tests/images/build makes the second image.
images:
  valkey/valkey:9.1.0: [valkey/valkey:9.1.0, longhaul/valkey:9.1.0]
