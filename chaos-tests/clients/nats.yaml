# NATS with one key-value bucket, asked by its own client library. Every key is explained in ../SYSTEMS.md.
title: NATS, messages and key-value buckets on Raft
version: 2.15.3
licence: Apache-2.0
tried: yes

# As it is shipped a server writes to its disk without waiting, and syncs every 2 minutes: what it has acknowledged outlives the end of its process, and
# not that of the power of most machines. 'sync_interval: always' beside store_dir has it sync each write.
processes:
  nats:
    images: ["nats:2.15.3", "longhaul/nats:2.15.3"]
    build: nats
    ports: {route: nodes, client: clients}
    command: [/nats-server, -c, /nats.conf]
    files:
      # Servers tell each other where they are reached: that has to be their links, too.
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

# Followers wait 4 to 9 s. No setting changes that.
timeouts: {usual: 4 s, spread: 2.25, heartbeat: {usual: 25 %}}

ready: {ask: PROGRAM ready}
setup: [{ask: PROGRAM create_bucket, at: any}]

# The bucket has a Raft group of its own; another one, _meta_, makes buckets. A follower that was away learns the term without a word in its log.
roles:
  majority: no
  log:
    line: '^\[\d+\] (?<time>\S+ \S+) \[[A-Z]+\] RAFT \[\w+ - S-R\d+F-\w+\] (?<message>.*)$'
    lines:
      - {text: '^Sending out voteRequest \{term:(?<term>\d+) ', role: Candidate, leader: none}
      - {text: '^Switching to leader$', role: Leader}
      - {text: '^Switching to follower$', role: Follower}

# An application asks the server that it is connected to, which passes writes on to the leader. A read is answered by any server that has the bucket, and
# may be older than what the same client has just written.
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
