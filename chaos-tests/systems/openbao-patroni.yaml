# OpenBao on PostgreSQL with Patroni. Each OpenBao node connects through its own HAProxy, as in Patroni's manual. Keys:
# docs/reference/descriptor.md.
title: OpenBao on PostgreSQL with Patroni and asynchronous replication
category: secrets manager
version: 2.7.2
licence: MPL-2.0
tried: yes

processes:
  openbao:
    images: ["openbao/openbao:2.7.2", "quay.io/openbao/openbao:2.7.2", "longhaul/openbao:2.7.2"]
    build: openbao
    ports:
      cluster: nodes
      api: [nodes, clients]
    # Restart OpenBao if it exits, as its packaged service does. A newly started HAProxy routes to any database, and
    # closes the connection after the first health check.
    command: [/bin/sh, -c, until bao server -config=/openbao.hcl; do sleep 5; done]
    files:
      /openbao.hcl: |
        storage "postgresql" {
          connection_url = "postgres://openbao:${secret.database|url}@${database}/postgres?sslmode=disable"
          # Non-default: otherwise only two idle connections are kept, and each new one costs about five RTTs.
          max_idle_connections = "64"
          ha_enabled = "true"
          # Wait for the database to start instead of exiting.
          max_connect_retries = "0"
        }
        listener "tcp" {
          address = "${listen.api}"
          cluster_address = "${listen.cluster}"
          tls_disable = true
        }
        seal "static" {
          current_key_id = "${run}"
          current_key = "${secret.seal}"
        }
        api_addr = "http://${at.api}"
        cluster_addr = "https://${at.cluster}"
        # Non-default: otherwise standbys serve reads directly from the database.
        disable_standby_reads = true
        log_level = "info"
        log_format = "json"

  etcd:
    images: ["quay.io/coreos/etcd:v3.6.17", "longhaul/etcd:3.6.17"]
    build: etcd
    ports: {peer: etcd, client: patroni}
    command:
      - /usr/local/bin/etcd
      - --name=${node}
      - --data-dir=${data}
      - --listen-peer-urls=http://${listen.peer}
      - --initial-advertise-peer-urls=http://${at.peer}
      - --listen-client-urls=http://${listen.client}
      - --advertise-client-urls=http://${at.client}
      - --initial-cluster=${cluster}
      - --initial-cluster-state=new
      - --initial-cluster-token=${run}
      - --logger=zap
      - --log-outputs=stderr
    ready: ready to serve client requests
    quorum: yes

  patroni:
    images: ["longhaul/patroni:4.1.5"]
    build: patroni
    ports: {sql: [haproxy, patroni], rest: [haproxy, patroni]}
    storesData: yes
    command: [/bin/sh, /start.sh]
    files:
      /start.sh: |
        install -d -o postgres -g postgres -m 700 ${data}
        install -o postgres -g postgres -m 600 /patroni.yml /tmp/patroni.yml
        . /prefer.sh
        setpriv --reuid=postgres --regid=postgres --clear-groups python3 -m patroni /tmp/patroni.yml &
        wait $!
      # See 'placement' below. The first member starts the cluster, and a standby in its region is preferred.
      /prefer.sh: |
        set -- ${sites}
        sed -i "1i tags: {sync_priority: $((1000 * (1 + ($1 == ${regionNumber})) - ${number}))}" /tmp/patroni.yml
        set -- ${patronis}
        [ $1 = ${node} ] || [ -d ${data}/postgres ] || sleep 5
      /patroni.yml: |
        scope: ${run}
        name: ${node}
        log: {format: "%(asctime)s.%(msecs)03d UTC [%(process)d] %(levelname)s: %(message)s", dateformat: "%Y-%m-%d %H:%M:%S"}
        restapi: {listen: "${listen.rest}", connect_address: "${at.rest}"}
        etcd3: {hosts: [${stores}], use_proxies: true}
        bootstrap:
          dcs:
            synchronous_mode: false
            postgresql:
              use_pg_rewind: true
              parameters: {max_connections: 500, wal_keep_size: 1GB, log_timezone: UTC, log_line_prefix: "%m [%p] "}
              # pg_rewind needs both entries to allow replication from the node itself.
              pg_hba:
                - local all,replication all trust
                - host all,replication all all scram-sha-256
            ${timeouts}
          initdb: [{encoding: UTF8}, {locale: C}, data-checksums]
        postgresql:
          listen: "${listen.sql}"
          connect_address: "${at.sql}"
          data_dir: ${data}/postgres
          bin_dir: /usr/lib/postgresql/15/bin
          pgpass: /tmp/pgpass
          authentication:
            superuser: {username: openbao, password: "${secret.database}"}
            replication: {username: replica, password: "${secret.database}"}
            rewind: {username: rewinder, password: "${secret.database}"}
          parameters: {unix_socket_directories: /tmp}
    ready: ready to accept
    # The old primary may need pg_rewind first, and Patroni appoints a synchronous standby up to 10 s later.
    healthy:
      - python3
      - -c
      - |
        import json, sys, urllib.request
        def get(path):
            return json.load(urllib.request.urlopen("http://${listen.rest}/" + path))
        status = get("patroni")
        if status["role"] not in ("primary", "master"):
            sys.exit(0 if status.get("replication_state") == "streaming" else "the standby is not streaming")
        modes = [standby["sync_state"] for standby in status.get("replication", []) if standby["state"] == "streaming"]
        if len(modes) < len(get("cluster")["members"]) - 1:
            sys.exit("a standby has not caught up")
        if get("config").get("synchronous_mode") and set(modes) == {"async"}:
            sys.exit("no standby is synchronous")

  haproxy:
    images: ["haproxy:2.6.12", "longhaul/haproxy:2.6.12"]
    build: haproxy
    ports: {sql: nodes}
    command: [/bin/sh, -c, exec haproxy -db -f /haproxy.cfg]
    files:
      /haproxy.cfg: |
        global
          log stdout format raw local0
          # Without maxconn, HAProxy sizes its tables by the limit on open files.
          maxconn 1000
        defaults
          log global
          mode tcp
          timeout connect 4s
          timeout client 30m
          timeout server 30m
          timeout check 5s
        listen primary
          bind ${listen.sql}
          option httpchk GET /primary
          http-check expect status 200
          # Close connections to a failed primary. Otherwise OpenBao waits on them until TCP times out.
          default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions
          ${databases}

configuration:
  openbao: {like: openbao, file: /openbao.hcl}
  patroni: {like: patroni, file: /patroni.yml}
  postgresql: {like: patroni-postgresql, process: patroni, file: /patroni.yml}
  etcd: {like: etcd}
  haproxy: {like: haproxy, file: /haproxy.cfg}

settings:
  disable_standby_reads: {reason: "Otherwise a standby serves reads and accepts revoked tokens, even during a partition."}
  max_idle_connections: {reason: "Otherwise only two idle connections are kept, and each new one costs about five RTTs."}
  max_connect_retries: {testbed: yes, reason: The server waits for the database to start.}
  synchronous_mode: {reason: A failover loses no write that a synchronous standby has confirmed.}
  synchronous_mode_strict: {reason: The primary accepts no write without a synchronous standby.}
  use_pg_rewind: {required: yes, reason: A former primary rejoins without an operator.}
  wal_keep_size: {required: yes, reason: A former primary finds the WAL that it needs to rejoin.}
  max_connections: {required: yes, reason: Each OpenBao node opens up to 128 connections.}
  on-marked-down: {reason: Otherwise OpenBao waits on a failed primary until TCP times out.}
  inter: {reason: Patroni's example has this value.}
  timeout check: {reason: Patroni's example has this value.}
  timeout connect: {reason: Patroni's example has this value.}
  timeout client: {reason: Patroni's example has this value.}
  timeout server: {reason: Patroni's example has this value.}
  maxconn: {testbed: yes, reason: Otherwise HAProxy sizes its tables by the limit on open files.}

lists:
  database: {of: haproxy, each: "${at.sql}", near: yes, between: ","}
  databases: {of: patroni, each: "server ${node} ${at.sql} check addr ${at.rest}", between: "\n  "}
  stores: {of: etcd, each: '"${at.client}"', between: ", "}
  cluster: {of: etcd, each: "${node}=http://${at.peer}", between: ","}
  patronis: {of: patroni, each: "${node}", between: " "}
  sites: {of: patroni, each: "${regionNumber}", between: " "}

# The length of each secret in random bytes. Every cluster gets new secrets.
secrets: {seal: 32, database: 24}

# The active node's database lock expires after 15 s and is renewed every 5 s. Only Patroni's lease is configurable.
timeouts: {usual: 10 s, spread: 1.5, heartbeat: {usual: 50 %}, settings: patroni}

# 501 means that the node is not initialized, and 429 that it is a standby.
ready: {ask: GET /v1/sys/health, status: [200, 429, 501]}

setup:
  - ask: PUT /v1/sys/init
    body: '{"recovery_shares":1,"recovery_threshold":1}'
    keep: {token: /root_token}
  - ask: POST /v1/sys/mounts/kv
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"type":"kv","options":{"version":"2"}}'
  # Wait for the standbys, which try to unseal every 5 s.
  - at: each
    ask: POST /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"data":{"v":"${node}"}}'

roles:
  # A lock decides who leads, so one of two nodes can fail over.
  majority: no
  log:
    time: /@timestamp
    message: /@message
    lines:
      # OpenBao has no terms with this storage backend, so each lock acquisition counts as a new term.
      - {text: '^acquired lock, enabling active operation$', role: Leader, term: next, committed: yes}
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', role: Follower, active: no}
      - {text: '^stepping down from active operation to standby$', role: Follower, active: no}
      # The node gives the lock up if its database disappears while it becomes active.
      - {text: '^post-unseal setup failed$', role: Follower, active: no}
  polls:
    - {ask: GET /v1/sys/leader, every: 25 ms, leader: /leader_address}

clients:
  # Clients send requests directly to the active node.
  headers: {X-Vault-Token: "${secret.token}", X-Vault-No-Request-Forwarding: "true"}
  direct: X-Vault-No-Request-Forwarding
  operations:
    status:
      ask: GET /v1/sys/leader
      answers:
        - {status: 200, where: {/is_self: "true"}, is: done, leader: itself}
        - {status: 200, is: done, leader: /leader_address}
    put:
      ask: POST /v1/kv/data/${key}
      body: '{"data":{"v":"${value|json}"}}'
      answers:
        - {status: 200, is: done, version: /data/version}
    put_if:
      ask: POST /v1/kv/data/${key}
      body: '{"options":{"cas":${version}},"data":{"v":"${value|json}"}}'
      answers:
        - {status: 200, is: done, version: /data/version}
        - {status: 400, text: check-and-set parameter did not match, is: conflict}
    # Only the active node serves reads. The active node's database lock expires before another node can acquire it.
    get:
      reads: linearizable
      shipped: local
      ask: GET /v1/kv/data/${key}
      answers:
        - {status: 200, is: done, value: /data/data/v, version: /data/metadata/version}
        - {status: 404, is: absent}
    delete:
      ask: DELETE /v1/kv/data/${key}
      answers:
        - {status: 204, is: done}
  # Any other response counts as unknown. A write that gets a 500 "leadership lost" error may still commit.
  answers:
    - {status: 307, is: not_leader}
    - {status: 500, text: local node not active but active cluster node not found, is: not_leader}
    - {status: 503, text: sealed, is: not_leader}
    - {status: 4xx, is: refused}

# The active node cannot name its successor. After it steps down, it does not try to become active for 10 s.
transfer:
  pause: 10 s
  leader:
    ask: PUT /v1/sys/step-down
    headers: {X-Vault-Token: "${secret.token}"}

# An application uses a token at the node in its own region until the token is revoked at the active node. A node that
# cannot validate the token forwards the request to the active node.
tokens:
  grant:
    ask: POST /v1/auth/token/create
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"policies":["root"],"ttl":"1h"}'
    keep: {lent: /auth/client_token}
  use:
    ask: GET /v1/kv/data/set-up
    headers: {X-Vault-Token: "${secret.lent}"}
    answers:
      - {status: 200, is: done}
      - {status: 403, is: refused}
  revoke:
    ask: POST /v1/auth/token/revoke
    headers: {X-Vault-Token: "${secret.token}"}
    body: '{"token":"${secret.lent}"}'

# Latency depends on where the primary and its synchronous standby are, so each trial starts with the primary in the
# first region. The standby shares that region if it can, because its loss then takes both copies.
placement:
  of: patroni
  run:
    - python3
    - -c
    - |
      from json import dumps, load
      from urllib.request import urlopen
      api = "http://${listen.rest}/"
      roles = [(member["role"], member["name"]) for member in load(urlopen(api + "cluster"))["members"]]
      first, *others = "${patronis}".split()
      site = dict(zip([first, *others], "${sites}".split()))
      others.sort(key=lambda name: site[name] != site[first])
      if ("leader", first) not in roles:
          urlopen(api + "switchover", dumps({"leader": dict(roles)["leader"], "candidate": first}).encode())
          raise SystemExit("the primary is moving")
      text = "Trials began with the PostgreSQL primary in " + first
      if others and load(urlopen(api + "config")).get("synchronous_mode") is True:
          if ("sync_standby", others[0]) not in roles:
              raise SystemExit(others[0] + " is not the synchronous standby")
          text += ", and a synchronous standby in " + others[0]
      print(text + ".")

# See applications/openbao.yaml.
application: openbao
