# OpenBao on Raft whose last node, far away, has all data but no vote. When the region of the others is lost, somebody makes it a cluster of its
# own. Every key is explained in ../SYSTEMS.md.
like: openbao
title: OpenBao, a secrets manager, on its own Raft storage, with a copy that does not vote
change:
  # All are there, and one of them does not vote.
  - from: 'sizes: {/data/voters: "${nodes}"}'
    to: |-
      sizes: {/data/servers: "${nodes}"}
          text: '"non_voters":\["n\d+"\]'

processes:
  openbao:
    command: [/bin/sh, /start.sh]
    environment:
      # For bao, with which people do the steps below.
      BAO_ADDR: http://127.0.0.1:${port.api}
      # How they stop the server, and start it again.
      STOP: touch /tmp/held; kill $(cat /tmp/server); while kill -0 $(cat /tmp/server) 2>/dev/null; do sleep 0.1; done
      START: rm /tmp/held
    files:
      /start.sh: |
        rm -f /tmp/held
        if [ $((${number} + 1)) = ${nodes} ]; then export BAO_RAFT_RETRY_JOIN_AS_NON_VOTER=true; fi
        bao server -config=/openbao.hcl &
        echo $! >/tmp/server
        wait $! && status=0 || status=$?
        [ -e /tmp/held ] || exit $status
        while [ -e /tmp/held ]; do sleep 0.1; done
        exec /bin/sh /start.sh
      /alone.sh: |
        # Makes this node a cluster of its own, as the manual says for a quorum that is lost for good. STOP and START are commands, such as
        # systemctl stop openbao.
        set -e
        eval "$STOP"
        echo '[{"id": "${node}", "address": "${at.cluster}", "non_voter": false}]' >${data}/raft/peers.json
        eval "$START"
        until bao status -format=json | grep '"is_self": true'; do sleep 0.1; done
      /home.sh: |
        # Gives the lead back as soon as all others vote again. OpenBao remembers that this node is to have no vote.
        set -e
        export BAO_TOKEN=$1
        voters() { bao operator raft list-peers | grep -c 'true *$'; }
        until [ "$(voters)" = ${nodes} ]; do sleep 0.2; done
        bao operator step-down
        until [ "$(voters)" = $((${nodes} - 1)) ] && bao status -format=json | grep '"leader_address": "http'; do sleep 0.2; done

roles:
  # The far node leads alone while the others, who are more, are lost.
  majority: no

# What people do, since the system does not. The others elect a new leader by themselves when they lose theirs.
steps:
  - step: make the far copy a cluster of its own
    for: recovery
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /alone.sh]
  # Before they elect a leader: it would take the far one back, and what that has written would be gone.
  - step: stop the old nodes and delete their data
    for: return
    after: [region_loss, region_cut_off]
    at: lost
    run: [/bin/sh, -c, 'eval "$STOP" && rm -rf ${data}/raft ${data}/vault.db']
  - step: have them join the far one
    for: return
    after: [region_loss, region_cut_off]
    at: lost
    run: [/bin/sh, -c, 'eval "$START"']
  - step: give the lead back to them
    for: return
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /home.sh, "${secret.token}"]
