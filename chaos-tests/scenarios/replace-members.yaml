# Every node is replaced by the vendor's procedure, which removes the old member first. Run it with
# "longhaul run replace-members", and add -Dsystems=vault for Vault.
title: Replacement of every member
system: [etcd, openbao]
topology: us-eu-ap
schedule:
  - {do: procedure, name: replace, target: all}
