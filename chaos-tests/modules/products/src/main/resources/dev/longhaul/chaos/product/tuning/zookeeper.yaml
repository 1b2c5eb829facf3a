# ZooKeeper. Keys: common.yaml.
files: ['tickTime|initLimit|syncLimit']
product: zookeeper
program: '.*zookeeper'
members: 'server\.\d+|@members'
identity: '@resource|@document|server\.\d+'
wrappers:
  # Charts, operators, and the images of Confluent and Kubernetes
  - {at: 'tickTime|\$(ZK|ZOOKEEPER)_TICK_TIME|--tick_time', as: setting, name: tickTime}
  - {at: 'initLimit|\$(ZK|ZOOKEEPER)_INIT_LIMIT|--init_limit', as: setting, name: initLimit}
  - {at: 'syncLimit|\$(ZK|ZOOKEEPER)_SYNC_LIMIT|--sync_limit', as: setting, name: syncLimit}
  - {at: '\$ZOO_CFG_EXTRA', as: command}
  - {at: '\$tickTime', as: setting, name: tickTime}
  - {at: '\$initLimit', as: setting, name: initLimit}
  - {at: '\$syncLimit', as: setting, name: syncLimit}
systems: [{system: zookeeper}]
compared:
  forceSync: {default: true, affects: whether acknowledged writes survive a crash}
  leaderServes: {default: true, affects: which nodes serve clients}
  peerType: {default: not set, affects: which nodes vote}
  cnxTimeout: {default: 5000, affects: how long an election takes}
  tcpKeepAlive: {default: false, affects: elections after a partition}
  connectToLearnerMasterLimit: {default: not set, affects: how long an election takes}
  minSessionTimeout: {default: not set, affects: when sessions expire}
  maxSessionTimeout: {default: not set, affects: when sessions expire}
checks:
  # ZooKeeper requires both limits only in an ensemble.
  - when: '@document and not server\..+|dynamicConfigFile|\$ZOO_SERVERS|@members'
    difference: The file lists no servers, so ZooKeeper runs standalone, without failover. The test uses an ensemble.
    assume: initLimit=10+syncLimit=5
  - {when: '(group|weight)\.\d+', difference: 'The test uses a majority quorum, without groups or weights.'}
  - {when: 'server\.\d+ = .*:observer.*', difference: 'The test takes its observers from the topology, not from the file.'}
  - {when: '@values', unknown: 'The chart, operator or image has its own defaults.'}
  - &bitnami {when: '@image = .*bitnami.* and not @document', unknown: These are the defaults of Bitnami's image.}
  - {<<: *bitnami, when: '\$ZOO_SERVER_ID and not @document'}
  - when: 'not @document|@values|\$ZOO_SERVER_ID and not @image = .*bitnami.*'
    unknown: These are the defaults of the official image. Other images use the same variables with other defaults.
    assume: initLimit=5+syncLimit=2
