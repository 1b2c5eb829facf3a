# Projects as Compose resolves them, and what their drafts must have. 'has' maps a JSON Pointer to a part of its JSON, or to null
# for a missing key. 'says' lists parts of the comments. 'refused' is the reader's message for a draft that the user must complete.
# 'plan' lists parts of the printed plan, and 'asks' parts of the TODOs; an empty list means that there is no TODO.
# Every secret is hunter2.

openbao behind haproxy:
  project:
    name: p
    services:
      bao: {image: "mirror.example:5000/team/openbao:2.7.2@sha256:ab", scale: 3, configs: [{source: bao}]}
      lb: {image: haproxytech/haproxy-alpine, configs: [{source: lb}]}
      certs: {image: alpine}
      grafana: {image: grafana/grafana}
      metrics: {image: prom/prometheus}
      reloader: {image: x, network_mode: "service:metrics"}
    configs:
      bao: {content: "storage \"raft\" { retry_join {} }\nlistener \"tcp\" {\n cluster_address = \":8301\"\n address = \":8300\"\n # tls_cert_file = 1\n}"}
      lb: {content: "listen stats\n bind :7001\nfrontend in\n bind *:80\n default_backend b\nbackend b\n server a bao-1:8300"}
  has:
    /regions: '{"us-east-1":["bao-1","lb"],"eu-west-1":["bao-2"],"ap-northeast-1":["bao-3"]}'
    /jobs: '["certs"]'
    /without: '["grafana","metrics","reloader"]'
    /clients/connect: '"lb:80"'
    /clients/tls: null
    /setup/0/at: bao-1:8300
    /setup/1/ask: unseal
    /read/consistency: local
  says: [lb is a single load balancer]
  asks: []

vault with tls and a transit seal:
  project:
    name: p
    services:
      vault: {image: hashicorp/vault, scale: 3, configs: [{source: vault}]}
      transit: {image: hashicorp/vault, command: [server, -dev], environment: {VAULT_DEV_ROOT_TOKEN_ID: hunter2}}
    configs:
      vault: {content: 'storage "raft" { retry_join {} } listener "tcp" { tls_cert_file = "a" } seal "transit" { token = "hunter2" }'}
  has:
    /clients/connect: '["vault-1:8200","vault-2:8200","vault-3:8200"]'
    /clients/tls: "true"
    /setup/0/body: recovery_shares
    /setup/1/ask: mounts
    /read/consistency: null

vault without retry_join:
  project:
    name: p
    services:
      vault: {image: vault, scale: 3, environment: {VAULT_LOCAL_CONFIG: '{"storage": {"raft": {}}, "listener": {}}'}}
  has: {/setup/2/at: '["vault-2:8200","vault-3:8200"]', /setup/2/body: "http://vault-1:8200"}

vault in development mode:
  project: {name: p, services: {vault: {image: vault, environment: {VAULT_DEV_ROOT_TOKEN_ID: hunter2}}}}
  has: {/clients/headers: "${secret.VAULT_DEV_ROOT_TOKEN_ID}", /setup/0/ask: mounts, /leader: null}

vault with an init job:
  project:
    name: p
    services:
      vault: {image: vault, scale: 3}
      bootstrap: {image: vault, command: [sh, -c, "vault operator init >/keys/init.json"]}
  has: {/jobs: '["bootstrap"]', /setup/0/ask: mounts}
  says: ["TODO: the project initializes the cluster itself"]
  refused: unknown variable ${secret.token}

patroni with one image for everything:
  project:
    name: p
    services:
      etcd: {image: patroni, scale: 3, command: [etcd, --name, x]}
      haproxy: {image: patroni, command: [haproxy], ports: [{target: 7000}, {target: 5000}], environment: {PATRONI_SCOPE: demo}}
      pg9: {image: patroni, environment: {PATRONI_SUPERUSER_PASSWORD: hunter2, PATRONI_SUPERUSER_USERNAME: admin}}
      pg10: {image: patroni}
  has:
    /regions: '{"us-east-1":["pg9","etcd-1","haproxy"],"eu-west-1":["pg10","etcd-2"],"ap-northeast-1":["etcd-3"]}'
    /clients/connect: haproxy:5000
    /clients/jdbc: user=admin&password=${secret.PATRONI_SUPERUSER_PASSWORD|url}&
    /failover: 45 s

postgres from a dockerfile, with a port for replicas:
  project:
    name: p
    services:
      db:
        build: {context: /nowhere, args: {BASE: "postgres:15"}, dockerfile_inline: "ARG BASE=x\nFROM --platform=a $${BASE} AS b"}
        scale: 2
        environment: {POSTGRES_PASSWORD_FILE: /run/secrets/pw, POSTGRES_DB: shop}
        secrets: [{source: other}, {source: pw}]
      proxy: {image: haproxy, configs: [{source: lb}]}
    secrets: {pw: {environment: A}, other: {environment: B}}
    configs:
      lb: {content: "listen a\n bind :5001\n option httpchk GET /replica\n server x db-1\nlisten b\n bind :5000\n server x db-1"}
  has: {/clients/connect: "proxy:5000", /clients/jdbc: "/shop?user=postgres&password=${secret.pw|url}&"}

galera behind proxysql:
  project:
    name: p
    services:
      galera-bootstrap: {image: bitnami/mariadb-galera, environment: {MARIADB_ROOT_PASSWORD: hunter2}}
      galera-node: {image: bitnami/mariadb-galera, scale: 2, environment: {MARIADB_ROOT_PASSWORD: hunter2}}
      proxy: {image: proxysql/proxysql, ports: [{target: 6032}, {target: 6033}]}
      adminer: {image: adminer}
  has: {/clients/connect: "proxy:6033", /clients/jdbc: wsrep_sync_wait=1, /setup/1/where: '"3"', /setup/2/where: Synced, /leader: null, /without: adminer}

mysql replication:
  project:
    name: p
    services:
      primary: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: hunter2}}
      replica: {image: "mysql:8", command: [--read-only=1], environment: {MYSQL_ROOT_PASSWORD: hunter22}}
  has: {/clients/jdbc: "${secret.primary.MYSQL_ROOT_PASSWORD|url}", /read/consistency: local, /leader/ask: read_only, /setup/2/ask: Binlog Dump}

redis with sentinel:
  project:
    name: p
    services:
      redis-master: {image: redis, command: [redis-server, --requirepass, hunter2], environment: {PW: hunter2}}
      redis-replica: {image: redis, scale: 2}
      watch: {image: redis, scale: 3, environment: {SENTINEL_DOWN_AFTER: "5000"}, command: [sh, -c, "echo 'sentinel monitor main redis-master 6379 2' >c && redis-server c --sentinel"]}
      insight: {image: redis/redisinsight}
      client: {image: redis}
  has:
    /without: '["client","insight"]'
    /failover: 15 s
    /regions/eu-west-1: '["redis-replica-1","watch-2"]'
    /clients/connect: '["watch-1:26379","watch-2:26379","watch-3:26379"]'
    /clients/environment: ${secret.PW}
    /write/ask: RUN redis-cli -e -h $HOST -p $PORT sentinel get-master-addr-by-name main |
    /read/consistency: null

valkey with a password only in its command:
  project: {name: p, services: {cache: {image: valkey/valkey, scale: 2, command: [--port, "7001", --requirepass, hunter2]}}}
  has: {/clients/connect: "cache-2:7001", /read/ask: "valkey-cli -e -h $HOST -p $PORT get", /read/consistency: local}
  says: ["TODO: replace ${secret.TODO}"]
  refused: unknown variable ${secret.TODO}

valkey cluster:
  project: {name: p, services: {node: {image: valkey/valkey, scale: 6, command: [valkey-server, --cluster-enabled, "yes"]}}}
  has: {/regions/us-east-1: '["node-1","node-4"]', /write/ask: " -c set ", /setup/0/at: node-6, /setup/0/text: master_link_status, /setup/0/restored: "true", /leader: null}

consul with an agent and nginx:
  project:
    name: p
    services:
      agent: {image: hashicorp/consul, command: [agent]}
      server: {image: hashicorp/consul, scale: 3, command: [agent, -server, -client=0.0.0.0], environment: {CONSUL_HTTP_TOKEN: hunter2}}
      edge: {image: nginx, configs: [{source: lb}]}
    configs: {lb: {content: "upstream c { server server-1:8500; } server { listen 0.0.0.0:8080; }"}}
  has: {/clients/connect: "edge:8080", /leader/at: '["server-1:8500","server-2:8500","server-3:8500"]', /leader/headers: CONSUL_HTTP_TOKEN}

etcd beside an application with its own load balancer:
  project:
    name: p
    services:
      store: {image: example/custom, scale: 3, environment: {ETCD_LISTEN_CLIENT_URLS: "https://0.0.0.0:12379"}}
      app: {image: example/app, command: [sh, -c, "wait-for etcd && app"], depends_on: {prepare: {condition: service_completed_successfully}}}
      prepare: {image: example/app}
      web: {image: nginx, depends_on: {app: {condition: service_started}}}
  has: {/clients/connect: '["store-1:12379"', /clients/tls: "true", /jobs: '["prepare"]', /read/absent: /kvs}

an unknown product behind traefik:
  project:
    name: p
    services:
      brain-a: {image: example/store, expose: ["4000"]}
      brain-b: {image: example/store}
      data1: {image: example/store}
      data2: {image: example/store}
      data3: {image: example/store}
      db: {image: postgres}
      edge: {image: traefik, command: ["--entrypoints.web.address=:81"]}
  has:
    /regions: '{"us-east-1":["db","edge","brain-a","data1"],"eu-west-1":["brain-b","data2"],"ap-northeast-1":["data3"]}'
    /clients/connect: edge:81
  says: ["test is data1, data2, data3", "TODO: uncomment one write"]
  refused: "write: required key is missing"

an unknown product without ports, and with names that YAML would misread:
  project: {name: longhaul, services: {"no": {image: x}, "007": {image: x}, "null": {image: x}}}
  has: {/regions: '{"us-east-1":["007"],"eu-west-1":["no"],"ap-northeast-1":["null"]}', /name: my-cluster}
  says: ["007:PORT"]
  refused: "clients: required key is missing"

an application with a backing store:
  project:
    name: p
    services:
      safe: {image: example/safe, ports: [{target: 8080}], environment: {DB: "postgres://a:hunter2@store/a", URL: "http://safe:8080"}, depends_on: {store: {}}}
      store: {image: postgres, ports: [{target: 5432}], environment: {URL: "http://safe:8080"}}
  has: {/clients/connect: '"safe:8080"', /clients/jdbc: null}
  plan: ["Service under test: safe", no failover to measure]
  refused: "write: required key is missing"

an application in front of a cluster that is also published:
  project:
    name: p
    services:
      demo: {image: example/demo, ports: [{target: 80}], depends_on: {etcd: {}}}
      etcd: {image: etcd, scale: 3, ports: [{target: 2379}]}
  has: {/clients/connect: "etcd-1:2379"}
  asks: [could also be demo]

a job with the image of the product:
  project:
    name: p
    services:
      safe: {image: example/safe, command: [serve], ports: [{target: 8080}], depends_on: {openssl: {}}, volumes: [{source: keys}]}
      openssl: {image: example/safe, entrypoint: [openssl, genrsa], volumes: [{source: keys}]}
  has: {/regions: '{"us-east-1":["safe"]}', /jobs: '["openssl"]'}
  plan: ["Exempt from faults: openssl"]
  asks: [openssl only sets the cluster up]
  refused: "write: required key is missing"

a seal's server that is named like a job:
  project:
    name: p
    services:
      bao: {image: openbao, scale: 3, command: [server], configs: [{source: bao}]}
      a-unsealer: {image: openbao, command: [server], configs: [{source: seal}]}
    configs:
      bao: {content: 'storage "raft" { retry_join {} } listener "tcp" {} seal "transit" { address = "http://a-unsealer:8200" }'}
      seal: {content: 'storage "raft" {} listener "tcp" {}'}
  has: {/regions/us-east-1: '["a-unsealer","bao-1"]', /jobs: null, /clients/connect: '["bao-1:8200","bao-2:8200","bao-3:8200"]'}
  says: [cannot start without a-unsealer]
  asks: [unseals a-unsealer]

a server that initializes itself:
  project:
    name: p
    services:
      safe: {image: openbao, entrypoint: [sh, /boot/start.sh], configs: [{source: start, target: /boot/start.sh}]}
    configs: {start: {content: "bao server &\ntest -s /tmp/first || bao operator init >/tmp/first\nwait"}}
  has: {/setup/0/ask: mounts, /jobs: null}
  says: [EXEC, "keep: {token"]
  asks: [initializes the cluster itself]
  refused: unknown variable ${secret.token}

a load balancer with an unknown image:
  project:
    name: p
    services:
      sql1: {image: example/sql, command: [start, "--listen-addr=sql1:7400"]}
      sql2: {image: example/sql, command: [start, "--listen-addr=sql2:7400"]}
      lb: {image: example/front, environment: {BACKENDS: sql1 sql2}, ports: [{target: 8081}, {target: 7400}]}
  has: {/clients/connect: '"lb:7400"'}
  plan: ["Service under test: sql1, sql2"]
  refused: "write: required key is missing"

a load balancer that redirects to tls:
  project:
    name: p
    services:
      api: {image: example/safe, scale: 2}
      edge: {image: nginx, configs: [{source: lb}]}
    configs: {lb: {content: "server { listen 80; return 301 https://a; } server { listen 9000 ssl; location / { proxy_pass http://api:80; } }"}}
  has: {/clients/connect: '"edge:9000"', /clients/tls: "true"}
  refused: "write: required key is missing"

shards behind a gateway:
  project:
    name: p
    services:
      gateway: {image: mongo, command: [mongos, --configdb, "meta/meta1:27017"], ports: [{target: 27017}]}
      meta1: {image: mongo, command: [mongod, --replSet, meta]}
      part1-a: {image: mongo, command: [mongod, --replSet, part1]}
      part1-b: {image: mongo, command: [mongod, --replSet, part1]}
      part2-a: {image: mongo, command: [mongod, --replSet, part2]}
      part2-b: {image: mongo, command: [mongod, --replSet, part2]}
  has:
    /regions: '{"us-east-1":["gateway","meta1","part1-a","part2-a"],"eu-west-1":["part1-b","part2-b"]}'
    /clients/connect: '"gateway:27017"'
  refused: "write: required key is missing"

shards that only a setting reveals:
  project:
    name: p
    services:
      n1: {image: x, environment: {SLICE: a}, ports: [{target: 81}, {target: 82}]}
      n2: {image: x, environment: {SLICE: b}}
      n3: {image: x, environment: {SLICE: a}}
      n4: {image: x, environment: {SLICE: b}}
  has: {/regions: '{"us-east-1":["n1","n2"],"eu-west-1":["n3","n4"]}', /clients/connect: "n4:81"}
  asks: ["replica set: [n1, n3], [n2, n4]", check the port]
  refused: "write: required key is missing"

two databases that have nothing to do with each other:
  project:
    name: p
    services:
      orders: {image: postgres, environment: {POSTGRES_PASSWORD: hunter2, POSTGRES_USER: postgres}}
      postgres: {image: postgres, environment: {POSTGRES_PASSWORD: hunter2}}
  has: {/setup/1/ask: "state = 'streaming'"}
  asks: [are replicas of each other]

helpers with images of their own:
  project:
    name: p
    services:
      etcd: {image: etcd, scale: 3}
      console: {image: example/console, depends_on: {etcd: {}}}
      batch: {image: example/batch}
  has: {/jobs: '["console"]'}
  asks: [console only sets the cluster up, batch is a server]

shards in configuration files, behind the only fixed port:
  project:
    name: p
    services:
      n1: {image: x, configs: [{source: a}], ports: [{target: 81}]}
      n2: {image: x, configs: [{source: b}]}
      n3: {image: x, configs: [{source: b}]}
      n4: {image: x, configs: [{source: a}]}
      sql: {image: example/sql, ports: [{target: 4000, published: "4000"}], depends_on: {n1: {}}}
    configs: {a: {content: <part>1</part>}, b: {content: <part>2</part>}}
  has: {/regions/eu-west-1: '["n4","n3"]', /clients/connect: '"sql:4000"'}
  refused: "write: required key is missing"

shards whose first members start with a script:
  project:
    name: p
    services:
      s1-a: {image: x, entrypoint: [/start1.sh], ports: [{target: 81}]}
      s1-b: {image: x, command: [serve, --set, s1]}
      s1-c: {image: x, command: [serve, --set, s1]}
      s2-a: {image: x, entrypoint: [/start2.sh]}
      s2-b: {image: x, command: [serve, --set, s2]}
      s2-c: {image: x, command: [serve, --set, s2]}
  has: {/regions/us-east-1: '["s1-a","s2-a"]'}
  refused: "write: required key is missing"

servers in two data centers:
  project:
    name: p
    services:
      c1: {image: consul, command: [agent, -server, -datacenter=a]}
      c2: {image: consul, command: [agent, -server, -datacenter=b, -retry-join-wan=c1]}
  has: {}
  asks: [differ in datacenter]

an unknown product on patroni:
  project:
    name: p
    services:
      keysafe: {image: keysafe, scale: 3, ports: [{target: 8080}], environment: {DATABASE_URL: "postgresql://postgres:hunter2@db-1:5432,db-2:5432/x"}}
      db: {image: spilo-16, scale: 3, environment: {ETCD3_HOSTS: "etcd:2379", PGPASSWORD_SUPERUSER: hunter2}}
      etcd: {image: etcd}
  has: {/failover: 45 s, /leader/at: "db-3:5432", /setup/0/any: "db-1:5432", /setup/0/restored: "", /setup/1: null, /category: null}
  asks: [name the product's category]
  refused: "write: required key is missing"

one proxy for a product and its database:
  project:
    name: p
    services:
      proxy: {image: haproxy, ports: [{target: 8080, published: "8080"}, {target: 5432, published: "5432"}], configs: [{source: lb}]}
      keysafe: {image: keysafe, scale: 3, environment: {DATABASE_URL: "postgresql://postgres:hunter2@proxy:5432/x"}}
      db: {image: spilo-16, scale: 3, environment: {PGPASSWORD_SUPERUSER: hunter2}}
    configs:
      lb: {content: "listen api\n bind :8080\n server a keysafe:8080\nlisten primary\n bind :5432\n server b db-1:5432"}
  has: {/clients/connect: "proxy:8080", /failover: 45 s, /leader/at: "db-3:5432"}
  plan: ["Service under test: keysafe"]
  refused: "write: required key is missing"

one proxy for a single server and its database, without a port:
  project:
    name: p
    services:
      proxy: {image: haproxy, ports: [{target: 8080, published: "8080"}, {target: 5432, published: "5432"}], configs: [{source: lb}]}
      keysafe: {image: keysafe, scale: 1, environment: {DB_HOST: proxy, SITE_URL: "http://proxy:8080"}}
      db: {image: spilo-16, scale: 3, environment: {PGPASSWORD_SUPERUSER: hunter2}}
    configs:
      lb: {content: "listen api\n bind :8080\n server a keysafe:8080\nlisten primary\n bind :5432\n server b db-1:5432"}
  has: {/clients/connect: "proxy:8080", /failover: 45 s, /leader/at: "db-3:5432"}
  plan: ["Service under test: keysafe"]
  refused: "write: required key is missing"

infisical on patroni and a slower sentinel:
  project:
    name: p
    services:
      app: {image: infisical/infisical, scale: 3, environment: {DB_CONNECTION_URI: "postgres://pool:6432/x", REDIS_SENTINEL_HOSTS: "watch:26379"}}
      pool: {image: pgbouncer, environment: {DB_HOST: db}}
      db: {image: spilo-16, scale: 3, environment: {PGPASSWORD_SUPERUSER: hunter2}}
      cache: {image: redis, scale: 3}
      watch: {image: redis-sentinel, scale: 3, configs: [{source: watch}]}
    configs:
      watch: {content: "sentinel monitor m cache-1 6379 2\nsentinel down-after-milliseconds m 120000"}
  has:
    /category: secrets manager
    /clients/connect: app-1:8080
    /failover: 130 s
    /leader/at: db-1:5432
    /setup/0/ask: pg_stat_replication
    /setup/1/ask: EXEC redis-cli -e -p 6379 info replication
    /setup/3/ask: EXEC redis-cli -e -p 26379 info sentinel

openbao on patroni keeps its own leader:
  project:
    name: p
    services:
      bao: {image: openbao, scale: 3, environment: {BAO_PG_CONNECTION_URL: "postgres://db:5432/x"}}
      db: {image: spilo-16, scale: 3, environment: {PGPASSWORD_SUPERUSER: hunter2, SPILO_CONFIGURATION: "bootstrap:\n  dcs: {ttl: 90}"}}
  has: {/category: secrets manager, /failover: 105 s, /leader/at: "bao-1:8200", /setup: pg_stat_replication}

barbican on galera, and on a store that cannot be checked:
  project:
    name: p
    services:
      api: {image: barbican, scale: 3, environment: {DB: "mysql://db:3306/x", LOCKS: "https://etcd:2379"}, configs: [{source: paste}]}
      db: {image: mariadb-galera, scale: 3, environment: {MARIADB_ROOT_PASSWORD: hunter2}}
      etcd: {image: etcd, scale: 3, environment: {ETCD_LISTEN_CLIENT_URLS: "https://0.0.0.0:2379"}}
    configs: {paste: {content: "/v1: barbican_api\n"}}
  has: {/clients/headers: X-Project-Id, /failover: 20 s, /leader: null, /setup/0/ask: wsrep_cluster_size, /clients/libraries: mariadb}
  asks: [only when etcd]

barbican uses keystone unless its configuration says otherwise:
  project:
    name: p
    services:
      api: {image: barbican, scale: 3}
      keystone: {image: keystone}
  has: {/clients/headers: X-Auth-Token, /setup/0/keep: X-Subject-Token}
  refused: secret.TODO
