# OpenBao on Raft storage. The last node is a remote non-voting replica. If the region of the voters is lost, an
# operator promotes the replica to a single-node cluster. Keys: docs/reference/descriptor.md.
like: openbao
title: OpenBao on Raft storage, with a non-voting replica
change:
  # Wait until all nodes have joined, one of them as a non-voter.
  - from: 'sizes: {/data/voters: "${voters}", /data/non_voters: "${nonVoters}"}'
    to: |-
      sizes: {/data/servers: "${nodes}"}
          text: '"non_voters":\["n\d+"\]'

# The last node has a fixed role here, so a topology cannot assign roles.
nodeRoles: none
# The inherited procedures assume one cluster of voters.
snapshots: none
procedures: none

processes:
  openbao:
    command: [/bin/sh, /start.sh]
    environment:
      # For the bao commands in the manual steps below.
      BAO_ADDR: http://127.0.0.1:${port.api}
      # Commands that stop and start the server in the manual steps.
      STOP: touch /tmp/held; kill $(cat /tmp/server); while kill -0 $(cat /tmp/server) 2>/dev/null; do sleep 0.1; done
      START: rm /tmp/held
    files:
      /start.sh: |
        trap 'kill $!; wait $!; exit' TERM INT
        rm -f /tmp/held
        if [ $((${number} + 1)) = ${nodes} ]; then export BAO_RAFT_RETRY_JOIN_AS_NON_VOTER=true; fi
        bao server -config=/openbao.hcl &
        echo $! >/tmp/server
        wait $! && status=0 || status=$?
        [ -e /tmp/held ] || exit $status
        while [ -e /tmp/held ]; do sleep 0.1; done
        exec /bin/sh /start.sh
      /alone.sh: |
        # Turns this node into a single-node cluster, as OpenBao's manual describes for a permanent loss of quorum. STOP
        # and START are commands, such as systemctl stop openbao.
        set -e
        eval "$STOP"
        echo '[{"id": "${node}", "address": "${at.cluster}", "non_voter": false}]' >${data}/raft/peers.json
        eval "$START"
        until bao status -format=json | grep '"is_self": true'; do sleep 0.1; done
      /home.sh: |
        # Transfers leadership back once all other nodes are voters again. OpenBao remembers that this node is a
        # non-voter.
        set -e
        export BAO_TOKEN=$1
        voters() { bao operator raft list-peers | grep -c 'true *$'; }
        until [ "$(voters)" = ${nodes} ]; do sleep 0.2; done
        bao operator step-down
        until [ "$(voters)" = $((${nodes} - 1)) ] && bao status -format=json | grep '"leader_address": "http'; do sleep 0.2; done

roles:
  # The promoted replica is leader without a quorum of the original nodes.
  majority: no

# Manual recovery steps. If only the leader fails, the voters elect a new leader automatically.
steps:
  - step: promote the replica to a single-node cluster
    for: recovery
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /alone.sh]
  # Otherwise the original nodes could elect a leader, which would reclaim the replica and discard its writes.
  - step: stop the old nodes and delete their data
    for: return
    after: [region_loss, region_cut_off]
    at: lost
    # A clean stop would hand leadership to another old node.
    run: [/bin/sh, -c, 'touch /tmp/held; kill -9 $(cat /tmp/server); eval "$STOP" && rm -rf ${data}/raft ${data}/vault.db']
  - step: join the old nodes to the replica's cluster
    for: return
    after: [region_loss, region_cut_off]
    at: lost
    run: [/bin/sh, -c, 'eval "$START"']
  - step: transfer leadership back to the original region
    for: return
    after: [region_loss, region_cut_off]
    at: left
    run: [/bin/sh, /home.sh, "${secret.token}"]
