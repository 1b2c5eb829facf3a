# The log lines from which 'longhaul advise' diagnoses elections. Case is ignored.
#
# prefixes  Start a line, and name its node with 'host'. 'program' separates the processes of one host.
# json      The usual keys of the time and the message. The other fields follow the message as KEY=VALUE.
# info      Marks a line of level info. Only a log that has one can show that nothing happened.
# early     Marks the lines that etcd logs before it applies the log level.
# products  A product's log begins at the first line with one of its 'marks'. Of several products, the first is used.
# rules     A message that contains 'has' and matches 'fields' is an event of a 'kind' (see Event.java). The groups are
#           'term', 'peer', 'length' (nanoseconds, unless it has a unit), and 'self' or 'alias' for the node itself.
#           A 'foreign' rule reads the lines of systemd or PostgreSQL among the product's.
prefixes:
  - '\[pod/(?<host>[\w.-]+)/(?<program>[\w.-]+)\] '
  - '(?<host>[\w.-]+) +\| '
  - '(?:[A-Z][a-z]{2} +\d\d? [\d:.]+|\d{4}-\d\d-\d\dT\S+) (?<host>[\w.-]+) (?<program>[\w./-]+)(?:\[\d+\])?: '

json:
  time: [ts, '@timestamp', asctime, timestamp, time]
  message: [msg, '@message', message]

info: ['"info"', "\tinfo\t", '[info]', ' info: ', ' i | ']
early: [flags/flag.go, etcdmain/, '| pkg/flags', '| etcdmain']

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
      raft20, 'etcd[', 'raft.node: ', "\traft\t", 'etcdserver/server.go', 'etcdmain/', 'rafthttp/', 'embed/etcd.go']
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
    - {kind: STOPPING, has: server error, fields: permanently removed}
    - {kind: STOPPING, has: 'etcdserver: the member has been permanently removed'}
    - {kind: REMOVED, has: server error, fields: permanently removed}
    - {kind: REMOVED, has: 'etcdserver: the member has been permanently removed'}
    - {kind: WRITE_FAILED, has: failed to save raft hard state}
    - {kind: WRITE_FAILED, has: raft save state and entries error}
    - {kind: WRITE_FAILED, has: failed to commit tx}
    - {kind: TRANSFER, has: starts to transfer leadership}
    - {kind: BOOTSTRAP, has: became follower at term 0}
    - {kind: WON, has: became leader at, fields: '\b(?<self>\w+) became leader at term (?<term>\d+)'}
    - {kind: FOLLOWER, has: became follower at, fields: '\b(?<self>\w+) became follower at term (?<term>\d+)'}
    - {kind: CANDIDATE, has: became candidate at, fields: '\b(?<self>\w+) became candidate at term (?<term>\d+)'}
    - {kind: CAMPAIGN, has: became pre-candidate at}
    - kind: LOST
      has: 'raft.node: '
      fields: 'node: (?<self>\w+) (?:lost leader|changed leader from) (?<peer>\w+) (?:to \w+ )?at term (?<term>\d+)'
    - kind: LEADER
      has: 'raft.node: '
      fields: 'node: (?<self>\w+) (?:elected leader|changed leader from \w+ to) (?<peer>\w+) at term (?<term>\d+)'
    - {kind: QUORUM_LOST, has: since quorum is not active, fields: '\b(?<self>\w+) stepped down'}
    - {kind: HEARD, has: lease is not expired, fields: 'from (?<peer>\w+)'}
    - {kind: HEARD, has: message with higher term, fields: 'from (?<peer>\w+)'}
    - {kind: ASKED, has: msgvote message with higher term, fields: 'from (?<peer>\w+) \[term: (?<term>\d+)'}
    - {kind: PEER, has: became active, fields: '(?:peer-id=|peer )(?<peer>[0-9a-f]{8,})'}
    - {kind: PEER, has: lost tcp streaming, fields: 'local-member-id=(?<self>\w+) remote-peer-id=(?<peer>\w+)'}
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
    - {kind: STOPPING, has: removed ourself}
    - {kind: REMOVED, has: removed ourself}
    - {kind: WRITE_FAILED, has: failed to commit logs}
    - {kind: UNSEALED, has: vault is unsealed}
    - {kind: ACTIVE, has: 'acquired lock, enabling active operation'}
    - {kind: SETUP, has: post-unseal setup starting}
    - {kind: SERVING, has: post-unseal setup complete}
    - {kind: SETUP_FAILED, has: post-unseal setup failed}
    - {kind: SETUP_FAILED, has: leader advertisement setup failed}
    - {kind: SETUP_FAILED, has: failed to establish leadership}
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
    - {kind: CONTACT, has: 'rejected, sending older logs', fields: '\{\w+ \S+ (?<peer>[^\s}]+)\}'}
    - {kind: NO_CONTACT, has: failed to contact, fields: '(?:server-id=|contact )(?<peer>\S+) (?:time=|in )(?<length>\d\S*)'}
    - {kind: QUORUM_LOST, has: failed to contact quorum}
    - {kind: STEPPED_DOWN, has: 'leadership lost, stopping'}
    - {kind: STEPPED_DOWN, has: cluster leadership lost}
    - {kind: HEARD, has: since we have a leader}
    - {kind: PEER_DOWN, has: failed to heartbeat to, fields: 'connection refused|connection reset|EOF|lookup '}

  patroni:
    - {kind: WON, has: promoted self to}
    - {kind: SETUP, has: updated leader lock during promote}
    - {kind: SERVING, has: database system is ready to accept connections, foreign: true}
    - {kind: RENEWED, has: the leader with the lock, fields: 'I am (?:\((?<self>[^\s)]+)\), )?the leader'}
    - {kind: RENEWED, has: the standby leader with the lock}
    - {kind: RENEWED, has: continue to run as a leader because failsafe}
    - {kind: FAILSAFE, has: because failsafe mode is enabled}
    # Only failsafe_mode posts to other members.
    - {kind: FAILSAFE, has: request failed to, fields: ': POST '}
    - {kind: PEER_DOWN, has: request failed to, fields: ': POST '}
    - {kind: STOPPING, has: stopping patroni, foreign: true}
    # The description of Patroni's own unit.
    - {kind: STOPPING, has: stopping runners to orchestrate, foreign: true}
    - {kind: STOPPING, has: received fast shutdown request, foreign: true}
    - {kind: WRITE_FAILED, has: 'panic:  could not ', fields: 'No space left|Input/output error', foreign: true}
    - {kind: LEADER, has: 'lock owner: ', fields: 'owner: (?:None|(?<peer>\S+)); I am (?<self>\S+)'}
    - {kind: LEADER, has: 'leader (', fields: 'I am \((?<self>[^\s)]+)\), a .*following a .*leader \((?<peer>[^\s)]+)\)'}
    - {kind: START, has: postgresql is not running}
    - {kind: CRASHED, has: doing crash recovery}
    # A clean stop releases the lock.
    - {kind: CRASHED, has: because i had the session lock}
    - {kind: CRASHED, has: ' after failure', fields: 'starting (?:primary|master) after'}
    - {kind: TRANSFER, has: demoting self (graceful)}
    - {kind: TRANSFER, has: ': demoting myself'}
    - {kind: STEPPED_DOWN, has: demoting self}
    - {kind: DCS_ERROR, has: request to server, fields: ' failed'}
    - {kind: DCS_ERROR, has: error communicating with dcs}
    - {kind: DCS_LOST, has: dcs is not accessible and i was a leader}
    - {kind: DCS_LOST, has: failed to update leader lock}
