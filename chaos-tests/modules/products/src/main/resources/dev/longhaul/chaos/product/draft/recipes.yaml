# What 'longhaul init' knows about images. If the project's structure favors no product, the earlier one is tested.
#
# These regular expressions recognize a service, in this order:
#   command    matches a program of the entry point or the command.
#   images     matches the last part of the image's repository, or of a FROM line's.
#   variables  matches the name of an environment variable. Use only variables that clients do not have.
#   settings   names a file in systems/settings, which recognizes a mounted configuration and gives 'failover'.
# 'products' lists the values of --product that select the recipe. The draft gets its 'category'.
# The other patterns search the service's text: the lines name=... and image=..., the command, the environment as
# NAME=VALUE, and the files that the service mounts or that its Dockerfile copies.
#   role       PRODUCT, BALANCER, JOB, DASHBOARD, or LOCATOR for a service that tells clients where the primary is
#   locates    The product of a LOCATOR. A service of that product is one if 'when' is found in its name, its command
#              or its mount points.
#   members    If it is found for some of the services, only those form the cluster.
#   needs      Captures the address of a service without which this one cannot start.
#   names      Is found in the name of a job or a dashboard. It is only a hint: see Roles.java.
#   port       The usual port for clients. 'listen' captures a configured one, and 'sections' splits a configuration.
#   facts      Values for the template. 'variables' names environment variables, and 'find' captures a value or only
#              tests for a text. A 'secret' becomes ${secret.NAME} with the given 'encoding'. 'anywhere' also searches
#              the other services. A fact NAME also defines NAMESh, which is quoted for a shell.
#   template   A file in this directory, with {{NAME}} or {{NAME|DEFAULT}}, and the lines @if NAME !NAME ..., @else,
#              @end and @set NAME "TEXT". Requests.java adds values about the nodes and the load balancer.
#              Each Model adds its own, such as 'pods' on Kubernetes.
#              The lines between @each NAME and @done are repeated for each word of the value, which is {{each}}.
#              @include FILE inserts another template. @section NAME marks the lines up to the next @section: a product
#              inherits the sections failover, clients, checks and leader of its stores (Stores.java).

- name: OpenBao or Vault
  role: PRODUCT
  products: [openbao, vault]
  category: secrets manager
  settings: openbao
  command: (bao|vault) server
  images: (openbao|vault)(-(enterprise|ubi|hsm|fips))*
  variables: (BAO|VAULT)_(LOCAL_CONFIG|CLUSTER_ADDR|RAFT_NODE_ID)
  members: (?i)raft|ha_enabled|storage\W+(consul|etcd)
  needs: \bseal\W+transit[^}]{0,500}?\baddress\W+([^"\s]+)|(?s)\A(?=.*(?:\bseal\W+|_SEAL_TYPE=)transit(?![^}]*\baddress)).*\n(?:VAULT|BAO)_ADDR=(\S+)
  port: 8200
  listen: listener[^}]{0,500}?\baddress\W+[^"\s]*:(\d+)
  template: vault.txt
  facts:
    tls: {find: tls_cert_file}
    configured: {find: '\blistener\b'}
    raft: {find: 'storage\W+raft|_RAFT_NODE_ID='}
    storage: {find: '(?:storage|backend)\W{1,30}(consul|etcd|postgresql|mysql|cassandra|cockroachdb|zookeeper|dynamodb|s3|gcs|spanner|azure)"?\s*[:{]'}
    joins: {find: retry_join}
    seal: {find: '\bseal\W{1,30}(transit|static|pkcs11|kmip|\w*kms|azurekeyvault)\b|_SEAL_TYPE=(?!shamir)(\w+)'}
    cloudSeal: {find: '(?:\bseal\W{1,30}|_SEAL_TYPE=)(?:\w*kms|azurekeyvault)\b'}
    dev: {find: '\s-dev\b|_DEV_ROOT_TOKEN_ID='}
    devToken: {variables: (BAO|VAULT)_DEV_ROOT_TOKEN_ID, find: '-dev-root-token-id[= ](\S+)', secret: true}
    initScript: {find: 'operator init|sys/init|\bunseal\b.* --init\b|(?m)^name=.*(?:(?:vault|bao).init|init.(?:vault|bao))', anywhere: true}
    selfInit: {find: '(?m)^\s*"?initialize\b'}
    standbyReads: {find: '(?m)^image=.*(?:openbao(?!\S*:2\.[0-4]\b)|vault-enterprise)'}
    activeReads: {find: '(?i)disable_(?:standby_reads|performance_standby)\W+true'}

- name: Barbican
  role: PRODUCT
  products: [barbican]
  category: secrets manager
  command: barbican-(wsgi-)?api
  images: (.*-)?barbican(-api)?
  variables: OS_SIMPLE_CRYPTO_PLUGIN__KEK
  members: \Aname=(?!\S*(worker|listener|retry))
  port: 9311
  listen: (?:--bind|socket)[ =]+[\d.]*:(\d+)
  template: barbican.txt
  facts:
    unauthenticated: {find: '(?m)^/v1\W+barbican_api\s*$'}

- name: Conjur OSS
  role: PRODUCT
  products: [conjur]
  category: secrets manager
  command: conjurctl server
  images: conjur(-oss|-ubi)?
  variables: CONJUR_DATA_KEY
  port: 80
  listen: (?m)^PORT=(\d+)|\bserver\b.* (?:-p|--port)[ =](\d+)
  template: conjur.txt

- name: Infisical
  role: PRODUCT
  products: [infisical]
  category: secrets manager
  images: infisical(-fips)?
  port: 8080
  listen: (?m)^PORT=(\d+)
  template: infisical.txt
  facts:
    bootstraps: {find: 'infisical bootstrap|admin/bootstrap|INFISICAL_ADMIN_EMAIL', anywhere: true}

- name: PostgreSQL
  role: PRODUCT
  products: [postgresql, patroni]
  category: SQL database
  settings: patroni
  command: postgres|patroni(\.py)?
  images: postgres(ql)?(-repmgr)?|postgis|timescaledb(-ha)?|pgvector|.*patroni.*|spilo.*
  variables: PATRONI_(NAME|SCOPE)|SPILO_\w+|PGDATA
  members: (?i)patroni|spilo
  port: 5432
  listen: (?m)^(?:PGPORT=|POSTGRESQL_PORT_NUMBER=|PATRONI_POSTGRESQL_LISTEN=.*:|port\s*=\s*)(\d+)|-c port=(\d+)
  template: postgres.txt
  facts:
    patroni: {find: '(?i)patroni|spilo|loop_wait:|(?m)^restapi:'}
    synchronous: {find: '(?i)synchronous_mode\W+(?:true|on|quorum)'}
    user: {variables: PATRONI_SUPERUSER_USERNAME|PGUSER_SUPERUSER|POSTGRES_USER|POSTGRESQL_USERNAME, encoding: url}
    database: {variables: POSTGRES_DB|POSTGRES_DATABASE|POSTGRESQL_DATABASE, encoding: url}
    trust: {find: 'POSTGRES_HOST_AUTH_METHOD=trust|ALLOW_EMPTY_PASSWORD=yes'}
    password:
      variables: PATRONI_SUPERUSER_PASSWORD|PGPASSWORD_SUPERUSER|POSTGRES(QL)?_PASSWORD
      find: 'superuser:[^}]{0,80}?password:\s*["'']?([^\s"'',}]+)'
      secret: true
      encoding: url

- name: MariaDB or MySQL
  role: PRODUCT
  products: [mariadb, mysql]
  category: SQL database
  command: mysqld(_safe)?|mariadbd
  images: (mariadb|mysql)(-server|-galera)?|.*galera.*|percona(-server|-xtradb-cluster)?
  variables: MARIADB_GALERA_\w+|WSREP_\w+
  port: 3306
  listen: --port=(\d+)|(?:MYSQL_TCP_PORT|_PORT_NUMBER)=(\d+)|(?m)^port\s*=\s*(\d+)
  template: mysql.txt
  facts:
    galera: {find: '(?i)wsrep|galera|xtradb-cluster'}
    group: {find: '(?i)group.replication|createCluster', anywhere: true}
    readOnly: {find: '(?i)read.only|group.replication'}
    noRootPassword: {find: 'ALLOW_EMPTY_(?:ROOT_)?PASSWORD=\w'}
    rootPassword: {variables: (MARIADB|MYSQL)_ROOT_PASSWORD, secret: true, encoding: url}
    user: {variables: (MARIADB|MYSQL)_USER, encoding: url}
    password: {variables: (MARIADB|MYSQL)_PASSWORD, secret: true, encoding: url}
    database: {variables: (MARIADB|MYSQL)_DATABASE, encoding: url}

- name: Valkey or Redis
  role: PRODUCT
  products: [valkey, redis]
  category: in-memory data store
  command: (valkey|redis)-server
  images: (valkey|redis)(-cluster|-stack|-stack-server|-bundle)?
  port: 6379
  listen: (?m)(?:^port |--port |^(?:REDIS|VALKEY)_PORT_NUMBER=)(\d+)
  template: valkey.txt
  facts:
    valkey: {find: '(?m)^image=.*valkey|valkey-server'}
    acl: {find: aclfile}
    sharded: {find: 'cluster-enabled\W+yes|(?m)^image=.*(?:valkey|redis)-cluster'}
    tls: {find: 'tls-port\W+[1-9]|_TLS_ENABLED=yes'}
    password:
      variables: (REDIS|VALKEY)_PASSWORD
      find: 'user default on [#>](\$\w+)|requirepass\s+[\\"'']*(\$\((?:cat|<) *[^\s)]+\)|[^\s\\"'']+)'
      secret: true

- name: Sentinel
  role: LOCATOR
  settings: sentinel
  locates: Valkey or Redis
  when: sentinel
  command: (valkey|redis)-sentinel
  images: (valkey|redis)-sentinel
  port: 26379
  listen: (?m)(?:^port |["']port |--port |_SENTINEL_PORT_NUMBER=)(\d+)
  facts:
    primary: {variables: (REDIS_MASTER|VALKEY_PRIMARY)_SET, find: '(?i)sentinel monitor\s+([^\s"'']+)'}
    sentinelPassword:
      variables: (REDIS|VALKEY)_SENTINEL_PASSWORD
      find: 'requirepass[\\"'']?[ \t]+[\\"'']*(\$\((?:cat|<) *[^\s)]+\)|[^\s\\"'']+)'
      secret: true

- name: Consul
  role: PRODUCT
  products: [consul]
  category: key-value store
  settings: consul
  command: consul agent
  images: consul(-enterprise)?
  variables: CONSUL_(LOCAL_CONFIG|BIND_INTERFACE)
  members: \s-server\b|\bserver"?\s*[=:]\s*true|CONSUL_AGENT_MODE=server
  port: 8500
  listen: -http-port[= ](\d+)|\bhttp"?\s*[=:]\s*(\d+)
  template: consul.txt
  facts:
    reachable: {find: '\s-client\b|client_addr|\baddresses\b|CONSUL_CLIENT_|(?m)^image=.*bitnami'}
    httpsOnly: {find: '\bhttp"?\s*[=:]\s*-1'}
    acl: {find: 'default_policy\W+deny'}
    token: {variables: CONSUL_HTTP_TOKEN, find: '\b(?:initial_management|master)"?\s*[=:]\s*"([^"]+)', secret: true}

- name: etcd
  role: PRODUCT
  products: [etcd]
  category: key-value store
  settings: etcd
  command: etcd
  images: etcd(-amd64|-arm64|-server)?
  variables: ETCD_(INITIAL_CLUSTER|LISTEN_CLIENT_URLS)
  port: 2379
  listen: (?i)listen.client.urls\W+https?://[^\s,]*:(\d+)
  template: etcd.txt
  facts:
    tls: {find: '(?i)listen.client.urls\W+https:'}
    authentication: {find: '(?i)(?<!peer.)client.cert.auth(?!\W+false)|ETCD_ROOT_PASSWORD'}

- name: HAProxy
  role: BALANCER
  command: haproxy
  images: (.*-)?haproxy(-(alpine|debian|ubuntu).*)?
  sections: (?m)^(?=[ \t]*(global|defaults|listen|frontend|backend|resolvers)\b)
  listen: (?m)^[ \t]*bind\s+\S*:(\d+)
- name: nginx
  role: BALANCER
  command: nginx
  images: nginx(-unprivileged|-proxy)?|openresty
  sections: (?=\b(server|upstream\s+\S+)\s*\{)
  listen: \blisten\s+(?:\S*:)?(\d+)[\s;]
- name: Traefik
  role: BALANCER
  images: traefik
  listen: (?i)(?<!traefik|metrics)[._\s]address\W{1,4}[\d.]*:(\d+)
- {name: Envoy, role: BALANCER, images: 'envoy(-\w+)?', listen: '(?s)listeners:.{0,500}?port_value\W+(\d+)'}
- {name: Caddy, role: BALANCER, images: caddy, listen: '(?m)^\S*:(\d+)\s*\{'}
- {name: PgBouncer, role: BALANCER, images: pgbouncer, port: 6432, listen: '(?i)listen_port\W+(\d+)'}
- {name: Pgpool, role: BALANCER, images: 'pgpool\d?', port: 5432, listen: '(?m)^port\W+(\d+)'}
- {name: ProxySQL, role: BALANCER, images: 'proxysql\d?', port: 6033}
- {name: MaxScale, role: BALANCER, images: maxscale, port: 4006}
- {name: MySQL Router, role: BALANCER, images: (mysql|community)-router, port: 6446}

- name: a job
  role: JOB
  names: (?i)(^|[-_.])(init|initiali[sz]er?|setup|unseal(er)?|migrat\w+|provision\w*|certgen|certs?|creator)($|[-_.])
  command: (valkey|redis)-cli|psql|etcdctl|(bao|vault) (operator|login|secrets)
  images: alpine|busybox|curl|openssl|debian|ubuntu|bash

- name: a dashboard or a test client
  role: DASHBOARD
  names: (?i)(^|[-_.])(ui|webui|dashboard|exporter)($|[-_.\d])|^(client|cli|tests?|bench(mark)?|loadgen)[-_]?\d*$
  images: "grafana.*|prometheus|alertmanager|pushgateway|loki|promtail|alloy|cadvisor|telegraf|kibana|zipkin|jaeger.*\
    |all-in-one|opentelemetry-collector.*|.*[-_](exporter|ui|dashboard)|adminer|pgadmin4?|pgweb|phpmyadmin|redis-?insight\
    |redis-commander|etcdkeeper|mongo-express|kafdrop|akhq|portainer.*|dozzle|pmm-(server|client)"
