# Like patroni, but commits wait for a synchronous standby.
like: patroni
title: PostgreSQL with Patroni and synchronous replication
change:
  - {from: "synchronous_mode: false", to: "synchronous_mode: true"}
  - {from: "setpriv --reuid", to: ". /prefer.sh; setpriv --reuid"}
  # Patroni needs up to one loop (10 s) to register a new synchronous standby as a failover candidate. Wait for that,
  # because Patroni would not replace a primary that failed earlier.
  - from: "sync_state = 'async'"
    to: "sync_state = 'sync' and current_setting('synchronous_standby_names') <> '*' and now() - pg_conf_load_time() > interval '12 s'"

# The loss of a region takes both copies if it has the primary and its synchronous standby. So if a region has two
# databases, Patroni prefers them as standbys, and each trial starts with the primary there.
processes:
  patroni:
    files:
      /prefer.sh: |
        shared=$(printf '%s\n' ${sites} | sort -n | uniq -d | head -n 1)
        [ "$shared" != ${regionNumber} ] || sed -i "1i tags: {sync_priority: 2}" /tmp/patroni.yml
lists:
  patronis: {of: patroni, each: "${node}", between: " "}
  sites: {of: patroni, each: "${regionNumber}", between: " "}
placement:
  of: patroni
  sharedRegion: yes
  run:
    - python3
    - -c
    - |
      from json import dumps, load
      from urllib.request import urlopen
      api = "http://${listen.rest}/"
      site = dict(zip("${patronis}".split(), "${sites}".split()))
      holder = {member["role"]: member["name"] for member in load(urlopen(api + "cluster"))["members"]}
      primary, standby = holder["leader"], holder.get("sync_standby")
      if site.get(standby) != "${regionNumber}":
          raise SystemExit("the synchronous standby is not in the region of ${node}")
      if site[primary] != site[standby]:
          urlopen(api + "switchover", dumps({"leader": primary, "candidate": standby}).encode())
          raise SystemExit("the primary is moving")
      print("Trials began with the PostgreSQL primary and its synchronous standby both in ${node}.")
