like: patroni
title: Patroni with its default log format
change:
  - from: 'log: {format: "%(asctime)s.%(msecs)03d UTC [%(process)d] %(levelname)s: %(message)s", dateformat: "%Y-%m-%d %H:%M:%S"}'
    to: ""
roles:
  log:
    line: '^(?<time>\S+ [\d:.,]+)(?: UTC \[\d+\])? (?<message>(LOG|INFO): .*)$'
procedures:
  step-down:
    title: Switch over
    steps:
      - do: run
        run:
          - python3
          - -c
          - import sys, urllib.request as r; r.build_opener(r.ProxyHandler({})).open(sys.argv[1], sys.argv[2].encode())
          - http://127.0.0.1:${port.rest}/switchover
          - '{"leader": "${node}"}'
  remove:
    title: Retire a node, and let it join again without data
    steps:
      - {do: stop}
      - {do: wait, for: 10s}
      - {do: start, wipe: yes}
