like: etcd
title: etcd with its console log format
change:
  - {from: "- --logger=zap", to: "- --log-format=console"}
  - {from: "- --log-outputs=stderr", to: "- --strict-reconfig-check=false"}
  - {from: "time: /ts", to: ""}
  - {from: "message: /msg", to: ""}
roles:
  log:
    line: '^(?<time>\S+)\t\w+\t(?:raft\t)?\S+\t(?<message>[^\t]*).*$'
procedures:
  remove:
    title: Remove a running member
    steps:
      - {do: request, ask: POST /v3/maintenance/status, body: "{}", keep: {old: /header/member_id}}
      - {do: request, ask: POST /v3/cluster/member/remove, body: '{"ID":"${secret.old}"}', status: [200, 503]}
