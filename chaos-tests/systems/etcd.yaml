# etcd with default settings except those marked "Non-default". Keys: docs/reference/descriptor.md.
title: etcd, a key-value store on Raft
category: key-value store
version: 3.6.17
licence: Apache-2.0
tried: yes

processes:
  etcd:
    images: ["quay.io/coreos/etcd:v3.6.17", "longhaul/etcd:3.6.17"]
    build: etcd
    ports:
      peer: nodes
      client: clients
    command:
      - /usr/local/bin/etcd
      - --name=${node}
      - --data-dir=${data}
      - --listen-peer-urls=http://${listen.peer}
      - --initial-advertise-peer-urls=http://${at.peer}
      - --listen-client-urls=http://${listen.client}
      - --advertise-client-urls=http://${node}:${port.client}
      - --initial-cluster=${cluster}
      - --initial-cluster-state=new
      - --initial-cluster-token=${run}
      - --logger=zap
      - --log-outputs=stderr
    # Non-default: at 100 and 300 ms, etcd would log a warning for almost every request between regions.
    environment: {ETCD_WARNING_APPLY_DURATION: 1s, ETCD_WARNING_UNARY_REQUEST_DURATION: 1s}

configuration:
  etcd: {like: etcd}

settings:
  warning-apply-duration: {testbed: yes, reason: etcd would log a warning for almost every request between regions.}
  warning-unary-request-duration: {testbed: yes, reason: etcd would log a warning for almost every request between regions.}

# This must be identical on every node, because etcd derives member IDs from it.
lists:
  cluster: {of: voters, each: "${node}=http://${at.peer}", between: ","}
  members: {of: all, each: "${node}=http://${at.peer}", between: ","}

# A learner cannot be an initial member. The voters form the cluster and add each learner before it starts. By default,
# etcd allows only one learner. Of two flags with the same name, the last one applies.
nodeRoles:
  voter:
    arguments: ["--max-learners=${nonVoters}"]
  nonVoter:
    arguments: ["--max-learners=${nonVoters}", "--initial-cluster=${members}", --initial-cluster-state=existing]
    join:
      - ask: POST /v3/cluster/member/add
        body: '{"peerURLs":["http://${at.peer}"],"isLearner":true}'
    ready: {ask: POST /v3/maintenance/status, body: "{}", where: {/isLearner: "true"}, has: /leader}

# etcd counts --election-timeout in whole heartbeat intervals (ticks). A follower waits 1 to 2 times the timeout, minus
# the current tick: 0.9 to 1.9 s by default.
timeouts:
  usual: 1 s
  shortest: 5 ms
  longest: 50 s
  step: 1 ms
  spread: 2
  timer: ticks
  heartbeat: {usual: 10 %, most: 20 %}
  arguments: ["--heartbeat-interval=${timeout.heartbeat}", "--election-timeout=${timeout.min}"]
  settings: etcd

# The health check reads through Raft, so it succeeds only when there is a leader.
ready: {ask: GET /health}

roles:
  log:
    time: /ts
    message: /msg
    lines:
      - {text: '^(?<self>[0-9a-f]+) became follower at term (?<term>\d+)$', role: Follower}
      - {text: '^(?<self>[0-9a-f]+) became pre-candidate at term (?<term>\d+)$', role: PreCandidate}
      - {text: '^(?<self>[0-9a-f]+) became candidate at term (?<term>\d+)$', role: Candidate}
      - {text: '^(?<self>[0-9a-f]+) became leader at term (?<term>\d+)$', role: Leader}
      - {text: '^raft.node: [0-9a-f]+ elected leader (?<leader>[0-9a-f]+) at term (?<term>\d+)$'}
      - {text: '^raft.node: [0-9a-f]+ changed leader from [0-9a-f]+ to (?<leader>[0-9a-f]+) at term (?<term>\d+)$'}
      - {text: '^raft.node: [0-9a-f]+ lost leader [0-9a-f]+ at term (?<term>\d+)$', leader: none}

clients:
  headers: {Content-Type: application/json}
  operations:
    # The reported leader changes at the election. The reported term changes only when the term's first entry is
    # applied.
    status:
      ask: POST /v3/maintenance/status
      body: "{}"
      answers:
        - {status: 200, same: [/leader, /header/member_id], is: done, leader: itself, term: /raftTerm}
        - {status: 200, text: 'no leader|"isLearner":\s*true', is: not_leader, term: /raftTerm}
        - {status: 200, is: done, term: /raftTerm}
    put:
      ask: POST /v3/kv/put
      body: '{"key":"${key|base64}","value":"${value|base64}"}'
      answers:
        - {status: 200, is: done, version: /header/revision, term: /header/raft_term}
    put_if:
      ask: POST /v3/kv/txn
      body: >-
        {"compare":[{"key":"${key|base64}","target":"MOD","result":"EQUAL","mod_revision":"${version}"}],
        "success":[{"request_put":{"key":"${key|base64}","value":"${value|base64}"}}],
        "failure":[{"request_range":{"key":"${key|base64}"}}]}
      answers:
        - {status: 200, where: {/succeeded: "true"}, is: done, version: /header/revision, term: /header/raft_term}
        - {status: 200, is: conflict, version: /responses/0/response_range/kvs/0/mod_revision, term: /header/raft_term}
    delete:
      ask: POST /v3/kv/deleterange
      body: '{"key":"${key|base64}"}'
      answers:
        - {status: 200, has: /deleted, is: done, version: /header/revision, term: /header/raft_term}
        - {status: 200, is: absent, term: /header/raft_term}
    get:
      reads: linearizable
      ask: POST /v3/kv/range
      body: '{"key":"${key|base64}"}'
      answers:
        - {status: 200, has: /kvs/0, is: done, value: /kvs/0/value, coded: base64, version: /kvs/0/mod_revision, term: /header/raft_term}
        - {status: 200, is: absent, term: /header/raft_term}
    # A local read, which etcd calls "serializable".
    stale_get:
      reads: local
      ask: POST /v3/kv/range
      body: '{"key":"${key|base64}","serializable":true}'
      like: get
  # Any other response counts as unknown. A write that gets 503 (timed out) or 504 may still commit.
  answers:
    # The first writes that get this error are applied anyway.
    - {status: 429, text: space exceeded, is: unknown}
    - {status: [400, 5xx], text: not supported for learner, is: not_leader}
    - {status: [400, 429], is: refused}
  # etcd's clients do not look for the leader. Any member forwards their requests.
  routing: nearest

transfer:
  target: {ask: POST /v3/maintenance/status, body: "{}", keep: {member: /header/member_id}}
  leader: {ask: POST /v3/maintenance/transfer-leadership, body: '{"targetID":"${secret.member}"}'}

fill:
  # Non-default, only with -Dfill: the default quota is 2 GiB, and etcd recommends 8 GiB at most.
  arguments: [--quota-backend-bytes=8589934592]
  # By default, a transaction has at most 128 operations, and a request at most 1.5 MiB.
  batch:
    ask: POST /v3/kv/txn
    body: '{"success":[${entries}]}'
    each: '{"request_put":{"key":"${key|base64}","value":"${value|base64}"}}'
    keys: 128
    bytes: 500000

snapshots:
  applied: {ask: POST /v3/maintenance/status, body: "{}", value: /raftAppliedIndex}
  installed: '"msg":"applied snapshot"'
  # By default, etcd keeps 5,000 entries for slow followers.
  catchUp: {writes: 5500}
  replace:
    target: {ask: POST /v3/maintenance/status, body: "{}", keep: {lost: /header/member_id}}
    before:
      - {ask: POST /v3/cluster/member/remove, body: '{"ID":"${secret.lost}"}'}
      - ask: POST /v3/cluster/member/add
        body: '{"peerURLs":["http://${at.peer}"],"isLearner":true}'
        keep: {learner: /member/ID}
    arguments: ["--initial-cluster=${members}", --initial-cluster-state=existing]
    after:
      - {ask: POST /v3/cluster/member/promote, body: '{"ID":"${secret.learner}"}'}
  restore:
    backup: {ask: POST /v3/maintenance/snapshot, body: "{}", chunks: /result/blob}
    prepare:
      - /usr/local/bin/etcdutl
      - snapshot
      - restore
      - ${backup}
      - --name=${node}
      - --data-dir=${data}
      - --initial-advertise-peer-urls=http://${at.peer}
      - --initial-cluster=${cluster}
      - --initial-cluster-token=${run}

# See applications/etcd.yaml.
application: etcd

# See procedures/etcd.yaml.
procedures: etcd
