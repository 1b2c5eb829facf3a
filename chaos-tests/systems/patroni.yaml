# PostgreSQL 15 with Patroni and its default timeouts. Patroni keeps the leader lease in etcd. Keys:
# docs/reference/descriptor.md.
title: PostgreSQL with Patroni and asynchronous replication
category: SQL database
version: 4.1.5
licence: MIT
tried: yes

processes:
  patroni:
    images: ["longhaul/patroni:4.1.5"]
    build: patroni
    ports: {sql: [nodes, clients], rest: nodes}
    storesData: yes
    command: [/bin/sh, /start.sh]
    files:
      /start.sh: |
        trap 'kill $!; wait $!; exit' TERM INT
        install -d -o postgres -g postgres -m 700 ${data}
        install -o postgres -g postgres -m 600 /patroni.yml /tmp/patroni.yml
        . /prefer.sh
        setpriv --reuid=postgres --regid=postgres --clear-groups python3 -m patroni /tmp/patroni.yml &
        wait $!
      # See 'placement' below.
      /prefer.sh: |
        shared=$(printf '%s\n' ${sites} | sort -n | uniq -d | head -n 1)
        [ "$shared" != ${regionNumber} ] || sed -i "1i tags: {sync_priority: 2}" /tmp/patroni.yml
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
            superuser: {username: postgres, password: "${secret.database}"}
            replication: {username: replica, password: "${secret.database}"}
            rewind: {username: rewinder, password: "${secret.database}"}
          parameters: {unix_socket_directories: /tmp}

  etcd:
    images: ["quay.io/coreos/etcd:v3.6.17", "longhaul/etcd:3.6.17"]
    build: etcd
    ports: {peer: etcd, client: nodes}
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

configuration:
  patroni: {like: patroni, file: /patroni.yml}
  postgresql: {like: patroni-postgresql, process: patroni, file: /patroni.yml}
  etcd: {like: etcd}

settings:
  synchronous_mode: {reason: A failover loses no write that a synchronous standby has confirmed.}
  synchronous_mode_strict: {reason: The primary accepts no write without a synchronous standby.}
  use_pg_rewind: {required: yes, reason: A former primary rejoins without an operator.}
  wal_keep_size: {required: yes, reason: A former primary finds the WAL that it needs to rejoin.}
  max_connections: {testbed: yes, reason: Longhaul's clients and probes each hold a connection.}

lists:
  stores: {of: etcd, each: '"${at.client}"', between: ", "}
  cluster: {of: etcd, each: "${node}=http://${at.peer}", between: ","}
  patronis: {of: patroni, each: "${node}", between: " "}
  sites: {of: patroni, each: "${regionNumber}", between: " "}

# The length of each secret in random bytes. Every cluster gets new secrets.
secrets: {database: 24}

# The primary renews its 30 s lease every 10 s. Patroni accepts no lease shorter than 20 s.
timeouts: {usual: 20 s, spread: 1.5, heartbeat: {usual: 50 %}, settings: patroni}

ready: {ask: SQL select 1}

setup:
  - at: any
    ask: SQL create table if not exists kv (k text primary key, v text not null, ver bigint not null default 1)
  - at: each
    ask: SQL select (not pg_is_in_recovery() or exists (select from pg_stat_wal_receiver where status = 'streaming'))::text as ok from kv right join (select) one on true limit 1
    where: {/0/ok: "true"}
  # Patroni needs up to one loop (10 s) to register a new synchronous standby as a failover candidate. Wait for that,
  # because Patroni would not replace a primary that failed earlier.
  - at: any
    ask: SQL select exists (select from pg_stat_replication where case '${setting.synchronous_mode|sql}' when 'false' then sync_state = 'async' else (sync_state = 'sync' or sync_state = 'quorum') and strpos(current_setting('synchronous_standby_names'), '*') = 0 and now() - pg_conf_load_time() > interval '12 s' end)::text as ok
    where: {/0/ok: "true"}
    # The old primary may need pg_rewind first.
    restored: yes
    within: 2 min

roles:
  # A lock decides who leads, so one of two nodes can fail over.
  majority: no
  log:
    line: '^(?<time>\S+ \S+ UTC) \[\d+\] (?<message>(LOG|INFO): .*)$'
    lines:
      # PostgreSQL timelines serve as terms. Each promotion starts a new timeline.
      - {text: '^LOG:  selected new timeline ID: (?<term>\d+)$'}
      - {text: '^LOG:  database system is ready to accept connections$', role: Leader, committed: yes, active: yes}
      - {text: '^LOG:  database system is ready to accept read-only connections$', role: Follower, active: no}
      - {text: '^LOG:  received \w+ shutdown request$', role: Follower, leader: none, active: no}
      # A newly started node has now registered with the cluster.
      - {text: '^INFO: no action\. I am ', steady: yes}
  polls:
    - {ask: "SQL select sender_host from pg_stat_wal_receiver where status = 'streaming'", every: 25 ms, leader: /0/sender_host}

clients:
  connect: jdbc:postgresql://${address}/postgres?user=postgres&password=${secret.database|url}&connectTimeout=2&loginTimeout=5
  operations:
    status:
      ask: SQL select pg_is_in_recovery()::text as standby, (select sender_host from pg_stat_wal_receiver) as primary
      answers:
        - {status: 200, where: {/0/standby: "false"}, is: done, leader: itself}
        - {status: 200, is: done, leader: /0/primary}
    put:
      ask: SQL insert into kv (k, v) values ('${key|sql}', '${value|sql}') on conflict (k) do update set v = excluded.v, ver = kv.ver + 1 returning ver
      answers:
        - {status: 200, is: done, version: /0/ver}
    put_if:
      ask: SQL insert into kv (k, v) select '${key|sql}', '${value|sql}' where ${version} = 0 or exists (select from kv where k = '${key|sql}') on conflict (k) do update set v = excluded.v, ver = kv.ver + 1 where kv.ver = ${version} returning ver
      answers:
        - {status: 200, has: /0/ver, is: done, version: /0/ver}
        - {status: 200, is: conflict}
    # Any node that considers itself the primary serves this read.
    get:
      reads: linearizable
      ask: SQL select pg_is_in_recovery()::text as standby, v, ver from (select) one left join kv on k = '${key|sql}'
      answers:
        - {status: 200, where: {/0/standby: "true"}, is: not_leader}
        - {status: 200, has: /0/v, is: done, value: /0/v, version: /0/ver}
        - {status: 200, is: absent}
    stale_get:
      ask: SQL select v, ver from kv where k = '${key|sql}'
      answers:
        - {status: 200, has: /0/v, is: done, value: /0/v, version: /0/ver}
        - {status: 200, is: absent}
  # Any other response counts as unknown. An interrupted commit may have been applied.
  answers:
    - {status: 500, text: '^25006 ', is: not_leader}
    - {status: 500, text: '^57P03 ', is: refused}

# The loss of a region takes both copies if it has the primary and its synchronous standby. So if a region has two
# databases, Patroni prefers them as standbys, and each trial starts with the primary there.
placement:
  of: patroni
  sharedRegion: yes
  if: synchronous_mode
  run:
    - python3
    - -c
    - |
      from json import dumps, load
      from urllib.request import urlopen
      api = "http://${listen.rest}/"
      site = dict(zip("${patronis}".split(), "${sites}".split()))
      members = sorted(load(urlopen(api + "cluster"))["members"], key=lambda one: site[one["name"]] == "${regionNumber}")
      holder = {member["role"]: member["name"] for member in members}
      primary, standby = holder["leader"], holder.get("sync_standby") or holder.get("quorum_standby")
      if site.get(standby) != "${regionNumber}":
          raise SystemExit("the synchronous standby is not in the region of ${node}")
      if site[primary] != site[standby]:
          urlopen(api + "switchover", dumps({"leader": primary, "candidate": standby}).encode())
          raise SystemExit("the primary is moving")
      print("Trials began with the PostgreSQL primary and its synchronous standby both in ${node}.")

# See procedures/patroni.yaml.
procedures: patroni
