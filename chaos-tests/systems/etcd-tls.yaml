# etcd with TLS between clients and nodes. Keys: docs/reference/descriptor.md.
like: etcd
title: etcd with TLS
change:
  - {from: "client-urls=http://", to: "client-urls=https://"}
processes:
  etcd:
    files: {/tls.crt: "${tls.certificate}", /tls.key: "${tls.key}"}
    environment: {ETCD_CERT_FILE: /tls.crt, ETCD_KEY_FILE: /tls.key}
clients: {tls: yes}
