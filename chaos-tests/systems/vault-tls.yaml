# HashiCorp Vault with TLS between clients and nodes. Keys: docs/reference/descriptor.md.
like: vault
title: HashiCorp Vault on Raft storage, with TLS
change:
  - {from: tls_disable = true, to: "tls_cert_file = \"/tls.crt\"\n          tls_key_file = \"/tls.key\""}
  - {from: "http://", to: "https://"}
  - {from: "retry_join { ", to: 'retry_join { leader_ca_cert_file = "/tls.crt", '}
processes:
  vault:
    files: {/tls.crt: "${tls.certificate}", /tls.key: "${tls.key}"}
clients: {tls: yes}
