# etcd. Keys: common.yaml.
files: ['initial-cluster|(listen|advertise)-(peer|client)-urls|election-timeout|heartbeat-interval']
product: 'etcd|\bk3s|\brke2'
program: etcd
variablePrefix: ETCD_
members: '(--)?initial-cluster|\$ETCD_INITIAL_CLUSTER|@members'
identity: '@resource|@document|--initial-cluster-token|\$ETCD_INITIAL_CLUSTER_TOKEN'
wrappers:
  # k3s, RKE2 and RKE
  - &rancher
    at: '(--)?etcd-arg'
    as: flags
    unknown: k3s, RKE2 and RKE have their own defaults, which can change with their version.
    assume: heartbeat-interval=500+election-timeout=5000
  - {<<: *rancher, at: 'services\.etcd', read: extra_args}
  - {<<: *rancher, at: '^', when: cluster-init and not etcd-arg, read: etcd-arg}
  # kubeadm, Cluster API, Talos and k0s
  - {at: '^', when: path = /cluster/etcd/extraArgs, read: value, as: flags}
  - {at: '^', when: path = /cluster/etcd, read: value.extraArgs, as: flags}
  - {at: 'etcd\.local|(cluster|storage)\.etcd', read: extraArgs, as: flags}
  - {at: '(etcd\.local|(cluster|storage)\.etcd)\.extraArgs|services\.etcd\.extra_args', as: ignored}
  - {at: 'apiServer|controllerManager|scheduler|kubelet\w*|kube-[\w-]+', as: ignored}
  - {at: 'etcd\.extraArgs', as: flags}
  - {at: 'kubeadmConfigPatches|patch(es)?|configPatches', as: configuration}
  # Charts, operators, Kubespray and other installers
  - {at: 'etcd\.local\.imageTag|etcd_version', as: fact, name: tag}
  - {at: '^', when: kind = EtcdCluster and spec.options, read: spec.options, as: flags}
  - {at: '^spec\.options', as: ignored}
  - {at: '(?i)etcd(\..*\.|[._])?election[_-]?timeout', as: setting, name: election-timeout}
  - {at: '(?i)etcd(\..*\.|[._])?heartbeat[_-]?interval', as: setting, name: heartbeat-interval}
systems: [{system: etcd}]
preVote: [{product: etcd, since: '3.5', setting: pre-vote, enabled: true, settingSince: '3.4'}]
lists: [etcd]
compared:
  force-new-cluster: {default: false, affects: the membership after a restart}
checks:
  - {when: '@imports and not @document', unknown: 'The file takes variables from elsewhere, as with EnvironmentFile or envFrom.'}
  - {when: '@expansion and not @document', unknown: The command takes further arguments from a variable.}
  - {when: '@values', unknown: The chart or installer has its own defaults.}
