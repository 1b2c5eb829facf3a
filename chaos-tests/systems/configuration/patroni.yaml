# Patroni's dynamic configuration, and its defaults. Keys: docs/reference/descriptor.md.
format: yaml
in: [bootstrap.dcs]
reserved: [pause, standby_cluster, postgresql.parameters]
names:
  synchronous_mode: {default: false, values: [quorum], affects: which standbys must confirm a write}
  synchronous_mode_strict: {default: false, affects: whether writes continue without a standby}
  synchronous_node_count: {default: 1, affects: how many standbys must confirm a write}
  failsafe_mode: {default: false, affects: whether the primary survives a loss of the DCS}
  maximum_lag_on_failover: {default: 1048576, affects: how many writes a failover can lose}
  maximum_lag_on_syncnode: {default: -1, affects: when a slow synchronous standby is replaced}
  max_timelines_history: {default: 0}
  check_timeline: {default: false, affects: which standby can be promoted}
  primary_start_timeout: {default: 300, affects: failover after PostgreSQL crashes}
  master_start_timeout: {default: 300, affects: failover after PostgreSQL crashes}
  primary_stop_timeout: {default: 0, affects: failover while PostgreSQL stops}
  member_slots_ttl: {default: 30min}
  use_pg_rewind: {in: [bootstrap.dcs.postgresql, postgresql], default: false, affects: whether a former primary can rejoin}
  use_slots: {in: [bootstrap.dcs.postgresql, postgresql], default: true, affects: whether a standby can catch up}
  remove_data_directory_on_rewind_failure:
    {in: [bootstrap.dcs.postgresql, postgresql], default: false, affects: whether a former primary can rejoin}
  remove_data_directory_on_diverged_timelines:
    {in: [bootstrap.dcs.postgresql, postgresql], default: false, affects: whether a former primary can rejoin}
# Patroni stores any key without complaint, but it cannot read one that its code never names.
check:
  - python3
  - -c
  - |
    import json, pathlib, sys, time, urllib.request, patroni, yaml
    address = yaml.safe_load(open("${file}"))["restapi"]["listen"]
    code = "".join(path.read_text() for path in pathlib.Path(patroni.__file__).parent.rglob("*.py"))
    while True:
        try:
            config = json.load(urllib.request.urlopen(f"http://{address}/config"))
            break
        except OSError:
            time.sleep(1)
    for name, value in zip(sys.argv[1::2], sys.argv[2::2]):
        *blocks, key = name.split(".")
        if f"'{key}'" not in code and f'"{key}"' not in code:
            sys.exit(f"{name} is not a setting of Patroni")
        actual = {**config.get("postgresql", {}), **config}
        for block in blocks:
            actual = actual[block]
        if str(actual.get(key)).lower() != value.lower():
            sys.exit(f"{name} is {actual.get(key)}")
# Patroni accepts no shorter lease.
cures:
  - cause: election
    settings: {ttl: 20, loop_wait: 4, retry_timeout: 8}
    lasts: 1000 * (ttl + loop_wait + 2)
    price: A DCS outage of over 8 s demotes the primary, unless failsafe_mode is on.
