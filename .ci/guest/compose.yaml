# Each service has another AppArmor profile or cgroup setup, and Longhaul must be able to kill and pause all of them.
x-valkey: &valkey
  image: longhaul/valkey:9.1.0
  command: valkey-server --protected-mode no --replicaof confined 6379

services:
  confined:
    <<: *valkey
    command: valkey-server --protected-mode no --appendonly yes --appendfsync always --dir /data
    volumes: [./data:/data]
    mem_limit: 256m
  unconfined: {<<: *valkey, security_opt: [apparmor=unconfined]}
  privileged: {<<: *valkey, privileged: true}
