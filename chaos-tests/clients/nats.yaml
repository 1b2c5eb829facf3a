# NATS with one key-value bucket, accessed through the Java client. Keys: docs/reference/descriptor.md.
title: NATS with a key-value bucket on Raft
category: key-value store
version: 2.15.3
licence: Apache-2.0
tried: yes

# By default, a server acknowledges a write before syncing it, and syncs every 2 minutes. Acknowledged writes survive
# process crashes, but not a power loss on most nodes. To sync each write, add 'sync_interval: always' next to
# store_dir.
processes:
  nats:
    images: ["nats:2.15.3", "longhaul/nats:2.15.3"]
    build: nats
    ports: {route: nodes, client: clients}
    command: [/nats-server, -c, /nats.conf]
    files:
      # Servers advertise their addresses to each other, so the advertised address must also use the links.
      /nats.conf: |
        server_name: ${node}
        listen: "${listen.client}"
        jetstream { store_dir: "${data}" }
        cluster {
          name: ${run}
          listen: "${listen.route}"
          advertise: "${at.route}"
          routes: [ ${others} ]
        }
        debug: true
        logtime_utc: true

lists:
  others: {of: others, each: '"nats://${at.route}"', between: ", "}

# The election timeout is 4 to 9 s and is not configurable.
timeouts: {usual: 4 s, spread: 2.25, heartbeat: {usual: 25 %}}

ready: {ask: PROGRAM ready}
setup: [{ask: PROGRAM create_bucket, at: any}]

# The bucket has its own Raft group, separate from the _meta_ group that creates buckets. A returning follower does not
# log the new term.
roles:
  majority: no
  log:
    line: '^\[\d+\] (?<time>\S+ \S+) \[[A-Z]+\] RAFT \[\w+ - S-R\d+F-\w+\] (?<message>.*)$'
    lines:
      - {text: '^Sending out voteRequest \{term:(?<term>\d+) ', role: Candidate, leader: none}
      - {text: '^Switching to leader$', role: Leader}
      - {text: '^Switching to follower$', role: Follower}

# A client uses the server that it is connected to, which forwards writes to the leader. Any replica of the bucket
# serves reads, so a read can miss the client's own latest write.
clients:
  program: {command: [java, NatsClient.java]}
  libraries: ["io.nats:jnats:2.21.1", "com.fasterxml.jackson.core:jackson-databind:2.15.2"]
  vendored: lib/nats
  stay: 10 s
  operations:
    status: {ask: PROGRAM status}
    put: {ask: PROGRAM put}
    put_if: {ask: PROGRAM put_if}
    get: {ask: PROGRAM get, reads: local}
