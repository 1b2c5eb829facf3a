name: mongodb
services:
  mongo1: &member
    image: longhaul/mongodb:7.0.34
    volumes: [./gateway.py:/gateway.py:ro]
    command:
      - sh
      - -c
      - python3 /gateway.py & exec mongod --replSet rs --bind_ip_all --wiredTigerCacheSizeGB 0.25 --logpath /tmp/log
  mongo2: *member
  mongo3: *member
