# Patroni. Keys: common.yaml.
files:
  - 'bootstrap\.dcs|loop_wait|retry_timeout'
  - 'synchronous_mode|maximum_lag_on_failover and not patroni\w*'
  - 'scope|restapi and bootstrap|postgresql'
  - 'ttl and postgresql'
  - 'ttl and not (?!ttl).*'
product: 'patroni|spilo'
program: '.*(patroni|spilo|postgres|timescale).*'
members: '@members'
lockMembers: '((etcd3?|zookeeper)\.hosts|raft\.(self_addr|partner_addrs))(\..*)?|\$(PATRONI_)?((ETCD3?|ZOOKEEPER)_HOSTS|RAFT_(SELF_ADDR|PARTNER_ADDRS))'
identity: '@resource|@document'
wrappers:
  # Crunchy Data's and Percona's operators
  - {at: '^', when: 'kind = PostgresCluster|PerconaPGCluster', read: kind, as: fact, name: complete}
  - &crunchy
    at: spec
    when: 'postgresVersion and instances'
    read: patroni.dynamicConfiguration
    as: settings
    keys: {ttl: patroni.leaderLeaseDurationSeconds, loop_wait: patroni.syncPeriodSeconds}
  - {<<: *crunchy, when: 'patroni\.(dynamicConfiguration|leaderLeaseDurationSeconds|syncPeriodSeconds)'}
  - {at: 'spec\.patroni', when: 'dynamicConfiguration|leaderLeaseDurationSeconds|syncPeriodSeconds', as: other}
  - {at: 'patroni\.dynamicConfiguration', as: ignored}
  - {at: 'patroni\.leaderLeaseDurationSeconds', as: setting, name: ttl}
  - {at: 'patroni\.syncPeriodSeconds', as: setting, name: loop_wait}
  # Zalando's operator
  - {at: spec, when: 'patroni|numberOfInstances', read: patroni, as: settings}
  - {at: 'spec\.patroni', as: ignored}
  - {at: 'spec\.numberOfInstances', as: fact, name: members}
  - {at: 'spec\.(postgresql|config)\.parameters\.synchronous_commit', as: fact, name: commit}
  # Charts, pasted blocks, and the dynamic configuration in Kubernetes
  - {at: 'patroni|dcs', when: 'ttl|loop_wait|retry_timeout|synchronous_mode and not bootstrap|scope', as: settings}
  - {at: patroni, as: configuration}
  - {at: metadata, when: 'annotations\.config', read: annotations.config, as: configuration}
  - at: 'synchronous_mode'
    as: ignored
    warning: The file has synchronous_mode outside Patroni's configuration, where Longhaul does not read it.
systems:
  - system: patroni-strict
    when: 'bootstrap.dcs.synchronous_mode = true|on|yes|1|quorum and bootstrap.dcs.synchronous_mode_strict = true|on|yes|1'
  - {system: patroni-synchronous, when: 'bootstrap.dcs.synchronous_mode = true|on|yes|1|quorum'}
  - {system: patroni}
locks:
  - {system: etcd, when: 'etcd3?|\$(PATRONI_)?ETCD3?_(HOSTS?|URL)'}
  - {system: Consul, when: 'consul|\$PATRONI_CONSUL_\w+'}
  - {system: ZooKeeper, when: 'zookeeper|exhibitor|\$(PATRONI_)?ZOOKEEPER_HOSTS'}
  - {system: "Patroni's own Raft", when: 'raft|\$PATRONI_RAFT_\w+'}
  - {system: the Kubernetes API, when: 'kubernetes|@complete|\$(PATRONI_)?KUBERNETES_\w+'}
  - {system: the Kubernetes API, when: '@wrapper = (.*\.)?spec'}
lists: [patroni, patroni-postgresql]
compared:
  pause: {default: false, affects: whether failover is automatic}
  standby_cluster: {default: not set, affects: whether the cluster accepts writes}
  synchronous_standby_names:
    {in: [bootstrap.dcs.postgresql.parameters, postgresql.parameters], default: not set, affects: whether acknowledged writes can be lost}
  nofailover: {in: [tags], default: false, affects: which standby can be promoted}
  nosync: {in: [tags], default: false, affects: which standbys must confirm a write}
checks:
  - when: '(.*\.)?synchronous_mode(_strict)? = true|on|yes|1|quorum and not bootstrap.dcs.synchronous_mode = true|on|yes|1|quorum'
    warning: Replication is asynchronous, because synchronous_mode is not on where Patroni reads it. A failover can lose acknowledged writes.
  - when: 'not bootstrap\.dcs|@excerpt'
    unknown: The file has no bootstrap.dcs. The output of 'patronictl show-config' has the timeouts and the replication mode.
  - {when: 'consul|zookeeper|exhibitor|kubernetes|raft|@members|@complete', difference: 'The test uses etcd as the DCS, with one member beside each node.'}
  - when: 'etcd3?|\$(PATRONI_)?ETCD3?_(HOSTS?|URL) and not etcd3?\.use_proxies|\$PATRONI_ETCD3?_USE_PROXIES = true|on|yes|1'
    difference: The test sets use_proxies, so a primary that loses etcd can demote itself up to retry_timeout sooner.
  - {when: 'watchdog\.mode = required|automatic', difference: The test has no watchdog to fence a stalled primary.}
  - when: '@commit|(bootstrap\.dcs\.)?postgresql\.parameters\.synchronous_commit = off|local|false|no|0'
    warning: With your synchronous_commit, a failover can lose acknowledged writes.
  - {when: '@commit = (?!on).*', difference: The test keeps synchronous_commit on.}
