# Consul servers in one datacenter, with Raft and UDP gossip. Keys: docs/reference/descriptor.md.
title: HashiCorp Consul, with its key-value store on Raft
category: key-value store
version: 1.7.3
licence: MPL-2.0
tried: yes
links: packets

processes:
  consul:
    images: ["consul:1.7.3", "longhaul/consul:1.7.3"]
    build: consul
    ports: {server: nodes, gossip: nodes, http: clients}
    command: [consul, agent, -config-file=/consul.hcl]
    # The image's entry point script switches to this user.
    user: consul
    files:
      /consul.hcl: |
        server = true
        node_name = "${node}"
        bootstrap_expect = ${nodes}
        data_dir = "${data}"
        bind_addr = "${ip}"
        client_addr = "0.0.0.0"
        ports {
          server = ${port.server}
          serf_lan = ${port.gossip}
          http = ${port.http}
          serf_wan = -1
          dns = -1
        }
        retry_join = [${others}]
        # Non-default: a server that starts before its peers tries again after 1 s instead of 30 s.
        retry_interval = "1s"
        # Non-default: Consul does not contact HashiCorp.
        disable_update_check = true
        log_json = true
        ${timeouts}

configuration:
  consul: {like: consul, file: /consul.hcl}

settings:
  retry_interval: {testbed: yes, reason: A server that starts before its peers tries again after 1 s instead of 30 s.}
  disable_update_check: {testbed: yes, reason: Consul does not contact HashiCorp.}

lists:
  others: {of: others, each: '"${ip}:${port.gossip}"', between: ", "}

# raft_multiplier scales all Raft timers, as performance_multiplier does in vault.yaml. It does not affect gossip.
timeouts:
  usual: 5 s
  shortest: 1 s
  longest: 10 s
  step: 1 s
  spread: 2
  timer: last-contact
  heartbeat: {usual: 10 %, least: 10 %}
  text: performance { raft_multiplier = ${timeout.steps} }
  settings: consul

ready: {ask: GET /v1/status/leader}

# Autopilot adds a new or removed server as a non-voter, and promotes it when it has been healthy for 10 s.
setup:
  - ask: GET /v1/operator/autopilot/health
    where: {/Healthy: "true"}
    sizes: {/Servers: "${nodes}"}
    text: '^(?!.*"Voter":false)'
    restored: yes
    within: 3 min

roles:
  log:
    time: /@timestamp
    message: /@message
    lines:
      - {text: '^entering follower state$', role: Follower}
      - {text: '^entering candidate state$', role: Candidate, term: /term, leader: none}
      - {text: '^entering leader state$', role: Leader}
      # Current releases enter the candidate state for a pre-vote, and log a term that may never begin.
      - {text: '^(?<prevote>pre-vote) successful, starting election$', role: Candidate, term: /term}
  # The logs do not say which leader a follower follows.
  polls:
    - {ask: GET /v1/status/leader, every: 25 ms, leader: body}

clients:
  # A client uses the server in its own region, which forwards requests to the leader.
  stay: 10 s
  operations:
    status:
      ask: GET /v1/agent/self
      answers:
        - {status: 200, where: {/Stats/consul/leader: "true"}, is: done, leader: itself, term: /Stats/raft/term}
        - {status: 200, is: done, leader: /Stats/consul/leader_addr, term: /Stats/raft/term}
    # Puts are transactions, because PUT /v1/kv does not return the key's new version.
    put:
      ask: PUT /v1/txn
      body: '[{"KV":{"Verb":"set","Key":"${key|json}","Value":"${value|base64}"}}]'
      answers:
        - {status: 200, is: done, version: /Results/0/KV/ModifyIndex}
    put_if:
      ask: PUT /v1/txn
      body: '[{"KV":{"Verb":"cas","Key":"${key|json}","Value":"${value|base64}","Index":${version}}}]'
      answers:
        - {status: 200, is: done, version: /Results/0/KV/ModifyIndex}
        - {status: 409, text: index is stale, is: conflict}
    delete:
      ask: DELETE /v1/kv/${key|url}
      answers:
        - {status: 200, text: "true", is: done}
    # Without ?consistent, a leader that has just been replaced can return a stale value.
    get:
      reads: linearizable
      ask: GET /v1/kv/${key|url}?consistent
      answers:
        - {status: 200, is: done, value: /0/Value, coded: base64, version: /0/ModifyIndex}
        - {status: 404, is: absent}
    stale_get:
      reads: local
      ask: GET /v1/kv/${key|url}?stale
      like: get
  # Any other response counts as unknown. A write that gets "leadership lost" or an RPC error may still commit.
  answers:
    - {status: 500, text: No cluster leader, is: not_leader}
