# Valkey with Sentinel, accessed through Jedis. Keys: docs/reference/descriptor.md.
title: Valkey with Sentinel and asynchronous replication
category: in-memory data store
version: 9.1.0
licence: BSD-3-Clause
tried: yes

# Sentinel learns the replicas' addresses from their connections, and passes them on to other Sentinels and to clients.
links: packets

# Apart from the password and the log's timestamps, all settings are Valkey's defaults. So a primary accepts writes
# without any replica, and there is no append-only file: a killed server restarts from its last snapshot, if it has one.
processes:
  valkey:
    images: ["valkey/valkey:9.1.0", "longhaul/valkey:9.1.0"]
    build: valkey
    user: valkey
    ports: {db: [nodes, clients, sentinel]}
    storesData: yes
    command: [/bin/sh, /start.sh]
    files:
      # Sentinel rewrites the configuration, so a server restarts in its last role.
      /start.sh: |
        set -- ${servers}
        [ -e ${data}/valkey.conf ] || { cat /valkey.conf; [ ${number} = 0 ] || echo "replicaof $1 $2"; } >${data}/valkey.conf
        exec valkey-server ${data}/valkey.conf
      /valkey.conf: |
        port ${port.db}
        dir ${data}
        requirepass "${secret.password}"
        primaryauth "${secret.password}"
        log-timestamp-format iso8601

  # One Sentinel runs in the region of each server. The quorum is a majority of them.
  sentinel:
    images: ["valkey/valkey:9.1.0", "longhaul/valkey:9.1.0"]
    build: valkey
    user: valkey
    ports: {sentinel: [sentinel, nodes]}
    command: [/bin/sh, /start.sh]
    files:
      /start.sh: |
        set -- ${servers}
        [ -e ${data}/sentinel.conf ] || { echo "sentinel monitor main $1 $2 $((${nodes} / 2 + 1))"; cat /sentinel.conf; } >${data}/sentinel.conf
        exec valkey-sentinel ${data}/sentinel.conf
      /sentinel.conf: |
        sentinel auth-pass main "${secret.password}"
        ${timeouts}
        port ${port.sentinel}
        dir ${data}
        requirepass "${secret.password}"
        log-timestamp-format iso8601
    ready: \+monitor

lists:
  servers: {of: all, each: "${ip} ${port.db}", between: " "}
  sentinels: {of: sentinel, each: "${ip}:${port.sentinel}", between: ","}

secrets: {password: 24}

timeouts:
  usual: 30 s
  shortest: 2 s
  longest: 10 min
  step: 100 ms
  spread: 1
  heartbeat: 1 s
  text: sentinel down-after-milliseconds main ${timeout.min}
  settings: sentinel

ready: {ask: PROGRAM status}

# A failover needs Sentinels that know each other and the replicas.
setup: [{ask: PROGRAM settled, restored: yes, within: 3 min}]

# The Sentinels vote, not the servers. Servers do not log Sentinel's epoch, so each promotion starts a new term.
roles:
  majority: no
  log:
    # The message starts with the server's role: M for a primary, S for a replica.
    line: '^\d+:(?=[MS] (?<time>\S+) )(?<message>.*)$'
    lines:
      - {text: '^M \S+ \* Ready to accept connections', role: Leader, committed: yes, active: yes}
      - {text: '^M \S+ \* PRIMARY MODE enabled', role: Leader, term: next, committed: yes, active: yes}
      - {text: '^S \S+ \* (Ready to accept connections|REPLICAOF \S+ enabled)', role: Follower, leader: none, active: no}
  polls: [{ask: PROGRAM status, every: 50 ms, leader: /leader}]

clients:
  program:
    command: [java, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, ValkeyClient.java]
    images: [longhaul/node]
    environment: {SENTINELS: "${sentinels}", PASSWORD: "${secret.password}"}
  libraries: ["redis.clients:jedis:8.0.2", "org.slf4j:slf4j-simple:1.7.36", "com.fasterxml.jackson.core:jackson-databind:2.15.2"]
  vendored: lib/valkey
  operations:
    status: {ask: PROGRAM status}
    put: {ask: PROGRAM put}
    put_if: {ask: PROGRAM put_if}
    # Valkey does not promise this. It makes Longhaul count the acknowledged writes that a failover loses.
    get: {ask: PROGRAM get, reads: linearizable}
