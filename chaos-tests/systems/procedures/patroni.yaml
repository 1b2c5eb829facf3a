# Replicas first, then a switchover: https://patroni.readthedocs.io/en/latest/rest_api.html. This covers Patroni's own
# versions and minor versions of PostgreSQL. Keys: docs/reference/procedures.md.
restart:
  title: Restart or upgrade one node
  steps:
    - {do: step_down}
    - {do: clean_restart}
    - {do: procedure, name: caught-up}

caught-up:
  title: Wait until a replica is a candidate for a switchover
  steps:
    - step: wait until it streams
      do: wait
      health: yes
      ask: SQL select status from pg_stat_wal_receiver
      where: {/0/status: streaming}
    # Patroni publishes a member's state every 10 s.
    - {do: wait, for: 10s}

step-down:
  title: Switch over, as "patronictl switchover" does
  steps:
    - step: request a switchover
      do: run
      run:
        - python3
        - -c
        - import sys, urllib.request as r; r.build_opener(r.ProxyHandler({})).open(sys.argv[1], sys.argv[2].encode())
        - http://127.0.0.1:${port.rest}/switchover
        - '{"leader": "${node}"}'
