# For OpenBao and Vault on Raft storage, after https://openbao.org/docs/upgrading/ha-upgrade/ and
# https://openbao.org/docs/concepts/integrated-storage/. Keys: docs/reference/procedures.md.
restart:
  title: Restart or upgrade one node, and unseal it if it needs that
  steps:
    # The manuals shut the active node down directly. A handover first spares the cluster an election timeout.
    - {do: step_down}
    - {do: clean_restart}
    - {do: procedure, name: caught-up}

caught-up:
  title: Wait until the cluster can lose another node
  steps:
    - step: wait until autopilot reports a healthy cluster
      do: wait
      health: yes
      to: leader
      ask: GET /v1/sys/storage/raft/autopilot/state
      headers: {X-Vault-Token: "${secret.token}"}
      where: {/data/healthy: "true"}
      sizes: {/data/voters: "${voters}"}
    # Autopilot tolerates 10 s without contact, so it may not have noticed the restart. This is its default time for a
    # server to count as stable.
    - {do: wait, for: 10s}

replace:
  title: Replace one node with a new instance, and remove the old one from the voters
  steps:
    - {do: step_down}
    - {do: stop}
    - step: remove the old peer
      do: wait
      to: leader
      ask: POST /v1/sys/storage/raft/remove-peer
      headers: {X-Vault-Token: "${secret.token}"}
      body: '{"server_id":"${node}"}'
    - {do: replace}
    - {do: procedure, name: caught-up}

lost-quorum:
  title: Serve again from one surviving node. Writes that it had not received are lost.
  steps:
    - {do: stop, target: others, step: keep the old node from starting}
    - step: write peers.json
      do: run
      target: survivor
      run:
        - /bin/sh
        - -c
        - echo "$0" >${data}/raft/peers.json
        - '[{"id": "${node}", "address": "${at.cluster}", "non_voter": false}]'
    - {do: stop, target: survivor}
    - {do: start, target: survivor}
    - {do: wait, target: survivor, ask: GET /v1/sys/health, step: wait until it is active}

rebuild:
  title: Restore redundancy after lost-quorum
  steps:
    - {do: start, target: others, wipe: yes, step: start without data}
    - {do: wait, target: all}
    - {do: procedure, name: caught-up, target: survivor}
