# OpenBao on Raft storage. The last node is a remote standby cluster. It fetches a snapshot every few seconds, and
# serves no requests until an operator restores the snapshot. Keys: docs/reference/descriptor.md.
like: openbao
title: OpenBao on Raft storage, with snapshots copied to a standby cluster
change:
  # All nodes but the last join the cluster. A failure tolerance of 1 means that three of them are voters.
  - from: |
      where: {/data/healthy: "true"}
          sizes: {/data/voters: "${voters}", /data/non_voters: "${nonVoters}"}
    to: 'where: {/data/healthy: "true", /data/failure_tolerance: "1"}'
  # Create a user who can only fetch snapshots.
  - from: "- ask: POST /v1/sys/mounts/kv"
    to: |-
      - ask: POST /v1/sys/auth/userpass
          headers: {X-Vault-Token: "${secret.token}"}
          body: '{"type":"userpass"}'
        - ask: PUT /v1/sys/policies/acl/courier
          headers: {X-Vault-Token: "${secret.token}"}
          body: '{"policy":"path \"sys/storage/raft/snapshot\" {capabilities = [\"read\"]}"}'
        - ask: PUT /v1/auth/userpass/users/courier
          headers: {X-Vault-Token: "${secret.token}"}
          body: '{"password":"${secret.courier}","token_policies":"courier","token_type":"batch"}'
        - ask: POST /v1/sys/mounts/kv
  - {from: "at: each", to: "at: first"}
  # The two clusters number their terms independently.
  - {from: "role: Candidate, term: /term", to: "role: Candidate, term: next"}
  - {from: "role: Leader, term: /term", to: "role: Leader"}
  # The standby cluster shuts down once its data has been copied back.
  - from: "- {text: '^leadership lost, stopping active operation$', active: no}"
    to: |-
      - {text: '^leadership lost, stopping active operation$', active: no}
            - {text: '^shutdown called$', role: Follower, active: no}

# The last node has a fixed role here, so a topology cannot assign roles.
nodeRoles: none
# The inherited procedures assume one cluster of voters.
snapshots: none
procedures: none

processes:
  openbao:
    command: [/bin/sh, /start.sh]
    environment:
      # Seconds between snapshots.
      EVERY: "10"
      # For the bao commands in the manual steps below.
      BAO_ADDR: http://127.0.0.1:${port.api}
      BAO_CLIENT_TIMEOUT: 20s
      # Commands that stop and start the server in the manual steps.
      STOP: touch /tmp/held; kill $(cat /tmp/server); while kill -0 $(cat /tmp/server) 2>/dev/null; do sleep 0.1; done
      START: rm /tmp/held
    files:
      /start.sh: |
        trap 'kill $!; wait $!; exit' TERM INT
        rm -f /tmp/held
        cp /openbao.hcl /tmp/openbao.hcl
        if [ $((${number} + 1)) = ${nodes} ]; then
          sed '/retry_join/d' /openbao.hcl >/tmp/openbao.hcl
          while sleep $EVERY; do /bin/sh /fetch.sh; done >/dev/null 2>&1 &
        fi
        while true; do
          bao server -config=/tmp/openbao.hcl &
          echo $! >/tmp/server
          wait $! && status=0 || status=$?
          [ -e /tmp/held ] || exit $status
          while [ -e /tmp/held ]; do sleep 0.1; done
        done
      /fetch.sh: |
        # Only the active node can provide a complete snapshot.
        for home in ${homes}; do
          export BAO_ADDR=$home BAO_CLIENT_TIMEOUT=5s
          BAO_TOKEN=$(printf %s '${secret.courier}' | bao write -field=token auth/userpass/login/courier password=-) || continue
          export BAO_TOKEN
          bao operator raft snapshot save ${data}/new.snap && mv ${data}/new.snap ${data}/last.snap && break
        done
      /restore.sh: |
        # Initializes this node as a cluster and restores the last snapshot. Only the snapshot's tokens are then valid.
        set -e
        root=$(bao operator init -recovery-shares=1 -recovery-threshold=1 | sed -n 's/^Initial Root Token: //p')
        until bao status -format=json | grep -q '"is_self": true'; do sleep 0.1; done
        BAO_TOKEN=$root bao operator raft snapshot restore -force ${data}/last.snap
        until BAO_TOKEN=$1 bao token lookup >/dev/null 2>&1; do sleep 0.1; done
      /home.sh: |
        # Copies this node's data to the original cluster. The node stops first, so that it accepts no writes that the
        # copy would miss. STOP and START are commands, such as systemctl stop openbao.
        set -e
        export BAO_TOKEN=$1
        # Find the active node. A standby would falsely report a successful restore.
        active() {
          for home in ${homes}; do
            ! BAO_ADDR=$home bao status -format=json | grep -q '"is_self": true' || return 0
          done
          return 1
        }
        until active; do sleep 0.2; done
        bao operator raft snapshot save ${data}/home.snap
        eval "$STOP"
        BAO_ADDR=$home bao operator raft snapshot restore -force ${data}/home.snap
        until BAO_ADDR=$home bao token lookup >/dev/null 2>&1; do sleep 0.1; done
        rm -rf ${data}/raft ${data}/vault.db
        eval "$START"
        # Force an election. The restored data names this node as the leader.
        BAO_ADDR=$home bao operator step-down
        until active; do sleep 0.2; done

lists:
  homes: {of: others, each: "http://${at.api}", between: " "}

secrets: {courier: 24}

roles:
  # The standby cluster has only one node.
  majority: no

# Manual recovery steps. If only the leader fails, the voters elect a new leader automatically.
steps:
  - step: restore the last snapshot in the standby cluster
    for: recovery
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /restore.sh, "${secret.token}"]
  - step: copy the standby cluster's data back to the original cluster
    for: return
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /home.sh, "${secret.token}"]
    within: 2 min
