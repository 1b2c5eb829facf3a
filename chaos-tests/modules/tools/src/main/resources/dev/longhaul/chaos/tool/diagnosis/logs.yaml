# The log lines from which 'longhaul advise' diagnoses elections. Case is ignored.
#
# prefixes  Start a line, and name its node with 'host'. 'program' separates the processes of one host.
# json      Where each JSON format has its time and its message. The other fields follow the message as KEY=VALUE.
# products  A product's log begins at the first line with one of its 'marks'. Of several products, the first is used.
# rules     A message that contains 'has' and matches 'fields' is an event of a 'kind' (see Event.java). The groups are
#           'term', 'peer', 'length' (nanoseconds, unless it has a unit), and 'self' or 'alias' for the node itself.
prefixes:
  - '\[pod/(?<host>[\w.-]+)/(?<program>[\w.-]+)\] '
  - '(?<host>[\w.-]+) +\| '
  - '(?:[A-Z][a-z]{2} +\d\d? [\d:.]+|\d{4}-\d\d-\d\dT\S+) (?<host>[\w.-]+) (?<program>[\w./-]+)(?:\[\d+\])?: '

json:
  - {time: /ts, message: /msg}
  - {time: /@timestamp, message: /@message}
  - {time: /asctime, message: /message}

products:
  - system: patroni
    title: Patroni
    marks: ['lock owner: ', 'no action. i am', 'no action.  i am', 'promoted self to', 'demoting self',
      'failed to update leader lock', 'postgresql is not running', 'demoting myself', 'error communicating with dcs']
    rules: patroni
  - system: consul
    title: Consul
    marks: [agent.server, 'consul[', '] consul: ', '] raft: ']
    rules: hashicorp
  - system: openbao
    title: OpenBao or Vault
    marks: [storage.raft, ']  core: ', '] core: ', '"@module":"core"']
    rules: hashicorp
  - system: etcd
    title: etcd
    marks: ['"logger":"raft"', '"caller":"raft', '"caller":"etcd', '"caller":"embed/', '"caller":"mvcc/',
      '"caller":"wal/', '"caller":"osutil/', ' | etcd', ' | raft', ' | embed', ' | mvcc', ' | wal', ' | pkg/osutil',
      raft20, 'etcd[', 'raft.node: ']
    rules: etcd

rules:
  etcd:
    - {kind: START, has: starting an etcd server}
    - {kind: START, has: 'etcd version: '}
    - {kind: TIMEOUT_SETTING, has: starting an etcd server, fields: ' election-timeout=(?<length>\S+)'}
    - {kind: TIMEOUT_SETTING, has: 'election = ', fields: 'election = (?<length>\d+ms)'}
    - {kind: HEARTBEAT_SETTING, has: starting an etcd server, fields: ' heartbeat-interval=(?<length>\S+)'}
    - {kind: HEARTBEAT_SETTING, has: 'heartbeat = ', fields: 'heartbeat = (?<length>\d+ms)'}
    - {kind: STOPPING, has: ' signal', fields: 'received (?:\w+ )?signal[;,] shutting down'}
    - {kind: TRANSFER, has: starts to transfer leadership}
    - {kind: BOOTSTRAP, has: became follower at term 0}
    - {kind: WON, has: became leader at, fields: '\b(?<self>\w+) became leader at term (?<term>\d+)'}
    - {kind: FOLLOWER, has: became follower at, fields: '\b(?<self>\w+) became follower at term (?<term>\d+)'}
    - {kind: CANDIDATE, has: became candidate at, fields: '\b(?<self>\w+) became candidate at term (?<term>\d+)'}
    - kind: LOST
      has: 'raft.node: '
      fields: 'node: (?<self>\w+) (?:lost leader|changed leader from) (?<peer>\w+) (?:to \w+ )?at term (?<term>\d+)'
    - kind: LEADER
      has: 'raft.node: '
      fields: 'node: (?<self>\w+) (?:elected leader|changed leader from \w+ to) (?<peer>\w+) at term (?<term>\d+)'
    - {kind: QUORUM_LOST, has: since quorum is not active}
    - {kind: HEARD, has: lease is not expired}
    - {kind: HEARD, has: message with higher term}
    - {kind: DEPOSED, has: resp message with higher term, fields: 'from (?<peer>\w+) \[term: (?<term>\d+)'}
    - {kind: SLOW_SYNC, has: slow fdatasync, fields: 'took=(?<length>\S+)'}
    - {kind: SLOW_SYNC, has: sync duration of, fields: 'duration of (?<length>[^\s,]+)'}
    - kind: LATE_HEARTBEAT
      has: failed to send out heartbeat on time
      fields: '(?:exceeded-duration=|timeout for )(?<length>[^\s,)]+)'
    - {kind: PEER_DOWN, has: became inactive, fields: 'EOF|connection refused|connection reset'}
    - {kind: PEER_DOWN, has: lost tcp streaming, fields: EOF}

  hashicorp:
    # HeartbeatTimeout is tripled in this line.
    - {kind: LEASE_SETTING, has: creating raft, fields: 'LeaderLeaseTimeout:(?<length>\d+), LocalID:\W*(?<alias>[\w.:-]+)'}
    - {kind: START, has: initial configuration, fields: '\bindex=\d'}
    - {kind: STOPPING, has: marked as sealed}
    - {kind: STOPPING, has: server starting leave}
    - {kind: STOPPING, has: shutting down server}
    - {kind: TRANSFER, has: stepping down from active operation}
    - {kind: TRANSFER, has: attempting to transfer leadership}
    - {kind: BOOTSTRAP, has: attempting bootstrap}
    - {kind: BOOTSTRAP, has: election won, fields: 'tally(?:=|: )1\b'}
    - {kind: TIMED_OUT, has: heartbeat timeout, fields: '(?:last-leader(?:-addr)?=|timeout from )"?(?<peer>[^\s"]*)'}
    - {kind: CANDIDATE, has: entering candidate state, fields: '\bterm[= ](?<term>\d+)'}
    - {kind: PRE_VOTE, has: pre-vote successful}
    # Older versions give the term only as a candidate.
    - {kind: WON, has: election won, fields: 'election won(?:.*\bterm=(?<term>\d+))?'}
    - {kind: FOLLOWER, has: entering follower state, fields: '^(?:.*Node at (?<self>\S+) \[)?'}
    - {kind: PEER, has: 'added peer', fields: '(?:peer=|added peer )(?<peer>[^\s,]+)'}
    - {kind: CONTACT, has: pipelining replication, fields: '\{\w+ \S+ (?<peer>[^\s}]+)\}'}
    - {kind: NO_CONTACT, has: failed to contact, fields: '(?:time=| in )(?<length>\d\S*)'}
    - {kind: QUORUM_LOST, has: failed to contact quorum}
    - {kind: STEPPED_DOWN, has: leadership lost}
    - {kind: HEARD, has: since we have a leader}
    - {kind: PEER_DOWN, has: failed to heartbeat to, fields: 'connection refused'}

  patroni:
    - {kind: WON, has: promoted self to}
    - {kind: RENEWED, has: the leader with the lock, fields: 'I am (?:\((?<self>[^\s)]+)\), )?the leader'}
    - {kind: RENEWED, has: the standby leader with the lock}
    - {kind: LEADER, has: 'lock owner: ', fields: 'owner: (?:None|(?<peer>\S+)); I am (?<self>\S+)'}
    - {kind: LEADER, has: 'leader (', fields: 'I am \((?<self>[^\s)]+)\), a .*following a .*leader \((?<peer>[^\s)]+)\)'}
    - {kind: START, has: postgresql is not running}
    - {kind: TRANSFER, has: demoting self (graceful)}
    - {kind: TRANSFER, has: ': demoting myself'}
    - {kind: STEPPED_DOWN, has: demoting self}
    - {kind: DCS_ERROR, has: request to server, fields: ' failed'}
    - {kind: DCS_ERROR, has: error communicating with dcs}
    - {kind: DCS_LOST, has: dcs is not accessible and i was a leader}
    - {kind: DCS_LOST, has: failed to update leader lock}
