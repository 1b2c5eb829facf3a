# After etcd's manual: https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/ and
# https://etcd.io/docs/v3.6/op-guide/runtime-configuration/. Keys: docs/reference/procedures.md.
restart:
  title: Restart or upgrade one member
  steps:
    # A leader hands over its role when it gets the stop signal.
    - {do: clean_restart}
    # etcd counts a member as active only after it has been connected for 5 s.
    - {do: wait, for: 5s}

replace:
  title: Replace one member with a new instance. The old member is removed before the new one is added.
  steps:
    - {do: request, step: look up the member ID, ask: POST /v3/maintenance/status, body: "{}", keep: {old: /header/member_id}}
    - {do: stop}
    - {do: wait, step: remove the old member, to: leader, ask: POST /v3/cluster/member/remove, body: '{"ID":"${secret.old}"}'}
    - {do: replace, for: 5s}

join:
  title: Add a new instance
  steps:
    - step: add as a learner
      do: wait
      to: leader
      ask: POST /v3/cluster/member/add
      body: '{"peerURLs":["http://${at.peer}"],"isLearner":true}'
      keep: {learner: /member/ID}
    - {do: start, arguments: ["--initial-cluster=${members}", --initial-cluster-state=existing]}
    - {do: wait, step: promote to a voter, to: leader, ask: POST /v3/cluster/member/promote, body: '{"ID":"${secret.learner}"}'}

lost-quorum:
  title: Serve again from one surviving member. Writes that it had not seen committed are lost.
  steps:
    - {do: stop, target: others, step: keep the old member from starting}
    - {do: stop, target: survivor}
    - {do: start, target: survivor, arguments: [--force-new-cluster], step: start as a cluster of one}
    - {do: wait, target: survivor, ask: GET /health, step: wait until it serves}

rebuild:
  title: Restore redundancy after lost-quorum
  steps:
    - {do: procedure, name: rejoin, target: others}
    - {do: wait, for: 5s}
    # With --force-new-cluster, the next start would remove the other members again.
    - {do: clean_restart, target: survivor, arguments: []}

rejoin:
  title: Add one member without data
  steps:
    - step: add as a learner
      do: wait
      to: survivor
      ask: POST /v3/cluster/member/add
      body: '{"peerURLs":["http://${at.peer}"],"isLearner":true}'
      keep: {learner: /member/ID}
    - step: start without data
      do: start
      wipe: yes
      arguments: ["--initial-cluster=${running.members}", --initial-cluster-state=existing]
    - step: promote to a voter
      do: wait
      to: survivor
      ask: POST /v3/cluster/member/promote
      body: '{"ID":"${secret.learner}"}'
    - {do: wait}
