# OpenBao on Raft, and beside it a second cluster: the last node, far away, which is given a snapshot every few seconds and serves nobody until
# somebody restores it there. Every key is explained in ../SYSTEMS.md.
like: openbao
title: OpenBao, a secrets manager, on its own Raft storage, with snapshots for a second cluster
change:
  # All but the last join; three of them vote as soon as one can be lost.
  - from: |
      where: {/data/healthy: "true"}
          sizes: {/data/voters: "${nodes}"}
    to: 'where: {/data/healthy: "true", /data/failure_tolerance: "1"}'
  # Who fetches snapshots may do nothing else.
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
  # Each cluster counts its own terms.
  - {from: "role: Candidate, term: /term", to: "role: Candidate, term: next"}
  - {from: "role: Leader, term: /term", to: "role: Leader"}
  # The second one ends when its state has been taken home.
  - from: "- {text: '^leadership lost, stopping active operation$', active: no}"
    to: |-
      - {text: '^leadership lost, stopping active operation$', active: no}
            - {text: '^shutdown called$', role: Follower, active: no}

processes:
  openbao:
    command: [/bin/sh, /start.sh]
    environment:
      # Seconds from one snapshot to the next.
      EVERY: "10"
      # For bao, with which people do the steps below.
      BAO_ADDR: http://127.0.0.1:${port.api}
      BAO_CLIENT_TIMEOUT: 20s
      # How they stop the server, and start it again.
      STOP: touch /tmp/held; kill $(cat /tmp/server); while kill -0 $(cat /tmp/server) 2>/dev/null; do sleep 0.1; done
      START: rm /tmp/held
    files:
      /start.sh: |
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
        # The active node alone has a whole snapshot.
        for home in ${homes}; do
          export BAO_ADDR=$home BAO_CLIENT_TIMEOUT=5s
          BAO_TOKEN=$(printf %s '${secret.courier}' | bao write -field=token auth/userpass/login/courier password=-) || continue
          export BAO_TOKEN
          bao operator raft snapshot save ${data}/new.snap && mv ${data}/new.snap ${data}/last.snap && break
        done
      /restore.sh: |
        # Makes a cluster of this node, with the state of the last snapshot: its tokens are valid again, and no others.
        set -e
        root=$(bao operator init -recovery-shares=1 -recovery-threshold=1 | sed -n 's/^Initial Root Token: //p')
        until bao status -format=json | grep -q '"is_self": true'; do sleep 0.1; done
        BAO_TOKEN=$root bao operator raft snapshot restore -force ${data}/last.snap
        until BAO_TOKEN=$1 bao token lookup >/dev/null 2>&1; do sleep 0.1; done
      /home.sh: |
        # Takes the state of this node to the others. It serves nobody meanwhile, so that nothing is written that they would not have. STOP and
        # START are commands, such as systemctl stop openbao.
        set -e
        export BAO_TOKEN=$1
        # A standby would say that it has restored it.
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
        # Until they elect anew they take this node for their leader, as what was restored says.
        BAO_ADDR=$home bao operator step-down
        until active; do sleep 0.2; done

lists:
  homes: {of: others, each: "http://${at.api}", between: " "}

secrets: {courier: 24}

roles:
  # The second cluster has one node.
  majority: no

# What people do, since the system does not. The others elect a new leader by themselves when they lose theirs.
steps:
  - step: restore the last snapshot in the second cluster
    for: recovery
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /restore.sh, "${secret.token}"]
  - step: take its state home
    for: return
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /home.sh, "${secret.token}"]
    within: 2 min
