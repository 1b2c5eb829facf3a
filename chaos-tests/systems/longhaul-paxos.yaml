# The built-in node with --protocol paxos, which has no leader. Keys: docs/reference/descriptor.md.
title: The built-in node with leaderless Paxos
category: key-value store
version: 0.1.0-SNAPSHOT
licence: Apache-2.0
tried: yes

processes:
  node:
    # This special name selects the built-in node, in a container or as a process. 'command' lists only its arguments.
    images: [longhaul/node]
    ports: {peer: nodes, rest: clients}
    command:
      - ${number}
      - --protocol=paxos
      - --peers=${peers}
      - --listen=${listen.peer}
      - --rest=${listen.rest}
      - --data-dir=${data}
lists:
  peers: {of: all, each: "${number}=${at.peer}", between: ","}

# There are no elections. After this time, another node takes over the work that was waiting for a failed node.
timeouts: {usual: 1 s}

ready: {ask: GET /status}
setup:
  - {at: each, ask: GET /kv/nothing, status: [200, 404]}
roles: none

clients:
  stay: 10 s
  headers: {Longhaul-Timeout-Ms: "10000"}
  operations:
    status:
      ask: GET /status
      answers:
        - {status: 200, where: {/state: Peer}, is: done}
    put:
      ask: PUT /kv/${key}
      body: ${value}
      answers:
        - {status: 200, is: done, version: /version}
    put_if:
      ask: PUT /kv/${key}
      headers: {If-Match: '"${version}"'}
      body: ${value}
      answers:
        - {status: 200, is: done, version: /version}
        - {status: 412, is: conflict, version: /version}
    append:
      ask: POST /kv/${key}/append
      body: ${value}
      answers:
        - {status: 200, is: done, version: /version}
        - {status: 409, is: conflict, version: /version}
    add:
      ask: POST /kv/${key}/increment
      body: ${value}
      answers:
        - {status: 200, is: done, value: /value, version: /version}
        - {status: 409, is: conflict, version: /version}
    delete:
      ask: DELETE /kv/${key}
      answers:
        - {status: 200, is: done, version: /version}
        - {status: 404, is: absent}
    get:
      reads: linearizable
      ask: GET /kv/${key}
      answers:
        - {status: 200, is: done, value: body}
        - {status: 404, is: absent}
  answers:
    # The node is not participating or is at capacity, so it did not apply the request.
    - {status: 503, is: not_leader}
    - {status: 4xx, is: refused}
