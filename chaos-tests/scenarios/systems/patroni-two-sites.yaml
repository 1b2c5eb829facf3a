# Like patroni-synchronous, with the primary and its synchronous standby in the first site. Only one of the three etcd
# nodes is in that site, so etcd keeps its quorum when the site is lost.
like: patroni
title: PostgreSQL with Patroni and synchronous replication, with two nodes in each of two sites
change:
  - {from: "synchronous_mode: false", to: "synchronous_mode: true"}
  # Delay the second site's nodes until the first site has a primary and a standby.
  - from: "setpriv --reuid=postgres --regid=postgres --clear-groups python3"
    to: "[ ${number} -lt 2 ] || [ -d ${data}/postgres ] || sleep 20; setpriv --reuid=postgres --regid=postgres --clear-groups python3"
processes: {etcd: {count: 3, regions: [1, 2, 2]}}
