# MariaDB 10.11 with Galera and Debian's default settings. There is no leader: clients write to any node. Keys:
# docs/reference/descriptor.md.
title: MariaDB with Galera multi-primary replication
category: SQL database
version: "10.11"
licence: GPL-2.0
tried: yes

processes:
  mariadb:
    images: ["mariadb:10.11", "longhaul/galera:10.11"]
    build: galera
    ports: {gcs: nodes, ist: nodes, sst: nodes, sql: clients}
    command: [/bin/sh, /start.sh]
    files:
      /init.sql: |
        create database if not exists kv;
        create or replace user bench@'%' identified by '${secret.password}';
        grant all on *.* to bench@'%';
      /my.cnf: |
        [mysqld]
        user = mysql
        datadir = ${data}/db
        port = ${port.sql}
        socket = /tmp/sql
        bind_address = 0.0.0.0
        skip_name_resolve
        max_connections = 500
        innodb_buffer_pool_size = 64M
        binlog_format = ROW
        innodb_autoinc_lock_mode = 2
        wsrep_on = ON
        wsrep_provider = /usr/lib/galera/libgalera_smm.so
        wsrep_provider_options = "gmcast.listen_addr=tcp://${listen.gcs};ist.recv_addr=${at.ist};ist.recv_bind=${listen.ist}"
        wsrep_cluster_name = ${run}
        wsrep_cluster_address = gcomm://${others}
        wsrep_node_name = ${node}
        wsrep_node_address = ${at.gcs}
        wsrep_sst_method = rsync
        wsrep_sst_receive_address = ${at.sst}
        # Non-default: a read waits until the node has applied all earlier commits. Otherwise reads can be stale.
        wsrep_sync_wait = 1
      /start.sh: |
        trap 'kill $!; wait $!; exit' TERM INT
        new=
        if [ ! -e ${data}/db/mysql ]; then
          mkdir -p ${data}/db
          chown mysql ${data} ${data}/db
          mariadb-install-db --defaults-file=/my.cnf --skip-test-db >/dev/null
          [ ${number} = 0 ] && new='--wsrep-new-cluster --init-file=/init.sql'
        fi
        # Recover the last position, as Debian's service does, so that the node fetches only the writes it missed.
        at=$(galera_recovery --defaults-file=/my.cnf)
        mariadbd --defaults-file=/my.cnf $new $at &
        wait $!
lists:
  others: {of: others, each: "${at.gcs}", between: ","}
secrets: {password: 12}
# Galera suspects a node that has been silent for this long (evs.suspect_timeout).
timeouts: {usual: 5 s}
# New nodes copy the first node's data one after another, which takes many round trips.
ready: {ask: SQL select 1, within: 3 min}
setup:
  - ask: SQL create table if not exists kv.kv (k varchar(200) primary key, v longtext not null, ver bigint not null default 1)
  - at: each
    ask: SQL select variable_value as n from information_schema.global_status where variable_name = 'wsrep_cluster_size'
    where: {/0/n: "${nodes}"}
    restored: yes
    within: 2 min
roles: none

clients:
  connect: jdbc:mariadb://${address}/kv?user=bench&password=${secret.password}&connectTimeout=2000
  libraries: ["org.mariadb.jdbc:mariadb-java-client:3.5.3"]
  stay: 10 s
  # A write locks its row for one RTT. With long RTTs and only 4 rows, writes would queue and time out.
  keys: many
  operations:
    status:
      ask: SQL select variable_value as ready from information_schema.global_status where variable_name = 'wsrep_ready'
      answers:
        - {status: 200, where: {/0/ready: "ON"}, is: done}
    put:
      ask: SQL insert into kv (k, v) values ('${key|sql}', '${value|sql}') on duplicate key update v = values(v), ver = ver + 1
      answers:
        - {status: 200, is: done}
        # Another node wrote the same row concurrently, so this transaction was rolled back.
        - {status: 500, text: '^40001 ', is: refused}
    get:
      reads: linearizable
      shipped: local
      ask: SQL select v, ver from kv where k = '${key|sql}'
      answers:
        - {status: 200, has: /0/v, is: done, value: /0/v, version: /0/ver}
        - {status: 200, is: absent}
  answers:
    # A node without a quorum rejects statements before it executes them.
    - {status: 500, text: 'WSREP has not yet prepared node', is: not_leader}
