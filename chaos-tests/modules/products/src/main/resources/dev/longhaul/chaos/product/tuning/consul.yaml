# Consul. Keys: common.yaml.
files: ['(performance\.)?raft_multiplier|bootstrap_expect', 'server = true']
product: consul
program: 'consul(-enterprise)?'
members: 'bootstrap_expect|--bootstrap-expect|@members'
identity: '@resource|(--)?datacenter|bootstrap_expect'
wrappers:
  # HashiCorp's chart. Its clients run as a DaemonSet.
  - {at: '^', when: 'kind = DaemonSet', as: ignored}
  - {at: client, as: ignored}
  - {at: '^|consul|values', when: 'global\.(name|image) = (.*/)?consul.* and not server.enabled = false', default: server = true, as: configuration}
  - {at: server, when: 'bootstrapExpect and not enabled = false', default: server = true, as: configuration}
  - {at: 'server\.replicas', as: fact, name: members}
  - {at: 'server\.extraVolumes', when: load = true, as: ignored, unknown: The servers load more files from extraVolumes.}
  - {at: --hcl, as: configuration}
  - {at: '--config-(dir|file)', as: fact, name: files}
  # Bitnami's chart and image
  - {at: 'raftMultiplier|\$CONSUL_RAFT_MULTIPLIER', as: setting, name: raft_multiplier}
systems: [{system: consul}]
preVote: [{product: Consul, since: '1.20', setting: raft_prevote_disabled, enabled: false}]
lists: [consul]
compared:
  read_replica: {in: [''], default: false, affects: which nodes vote}
checks:
  - {when: server = false and not server = true, doubt: The file configures a client. The servers can have the same timeouts or others. Pass a server's file.}
  - {when: '@files and not @document', unknown: The command names configuration files that Longhaul has not seen.}
