like: openbao
title: OpenBao with its default log format
change:
  - {from: 'log_format = "json"', to: ""}
  - {from: "time: /@timestamp", to: ""}
  - {from: "message: /@message", to: ""}
roles:
  log:
    line: '^(?<time>\S+) \[\w+\] +(?:[\w.-]+: )?(?<message>.*)$'
    lines:
      - {text: '^entering follower state:', role: Follower}
      - {text: '^pre-voting for self:', role: PreCandidate}
      - {text: '^voting for self: term=(?<term>\d+)', role: Candidate}
      - {text: '^election won: term=(?<term>\d+)', role: Leader}
      - {text: '^acquired lock, enabling active operation$', committed: yes}
      - {text: '^post-unseal setup complete$', after: '^acquired lock, enabling active operation$', active: yes}
      - {text: '^leadership lost, stopping active operation$', active: no}
      - {text: '^reloaded raft config to set lower timeouts', steady: yes}
procedures:
  remove:
    title: Remove a running node, and let it join again without data
    steps:
      - do: request
        ask: POST /v1/sys/storage/raft/remove-peer
        headers: {X-Vault-Token: "${secret.token}"}
        body: '{"server_id":"${node}"}'
        status: [200, 204, 500]
      - {do: wait, for: 10s}
      - {do: stop, grace: 5s}
      - {do: start, wipe: yes}
      - do: wait
        to: leader
        ask: GET /v1/sys/storage/raft/autopilot/state
        headers: {X-Vault-Token: "${secret.token}"}
        sizes: {/data/voters: "${voters}"}
