# Projects as Compose resolves them, and what their drafts must have. 'has' maps a JSON Pointer to a part of its JSON, or to null
# for a missing key. 'says' lists parts of the comments. 'refused' is the reader's message for a draft that the user must complete.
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
  has: {/clients/connect: "proxy:6033", /clients/jdbc: wsrep_sync_wait=1, /setup/1/where: '"3"', /leader: null, /without: adminer}

mysql replication:
  project:
    name: p
    services:
      primary: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: hunter2}}
      replica: {image: "mysql:8", command: [--read-only=1], environment: {MYSQL_ROOT_PASSWORD: hunter22}}
  has: {/clients/jdbc: "${secret.primary.MYSQL_ROOT_PASSWORD|url}", /read/consistency: local, /leader/ask: read_only}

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
  has: {/regions/us-east-1: '["node-1","node-4"]', /write/ask: " -c set ", /leader: null}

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
  says: ["no recipe for data1, data2, data3", "TODO: uncomment one write"]
  refused: "write: required key is missing"

an unknown product without ports, and with names that YAML would misread:
  project: {name: longhaul, services: {"no": {image: x}, "007": {image: x}, "null": {image: x}}}
  has: {/regions: '{"us-east-1":["007"],"eu-west-1":["no"],"ap-northeast-1":["null"]}', /name: my-cluster}
  says: ["007:PORT"]
  refused: "clients: required key is missing"
