# ZooKeeper with its sample configuration, accessed through the Java client. Keys: docs/reference/descriptor.md.
title: ZooKeeper, a coordination service on Zab
category: key-value store
version: 3.9.5
licence: Apache-2.0
tried: yes

processes:
  zookeeper:
    images: ["zookeeper:3.9.5", "longhaul/zookeeper:3.9.5"]
    build: zookeeper
    ports: {quorum: nodes, election: nodes, client: clients}
    # The official image has the jars in lib/ of its working directory; Longhaul's earlier image has them in /zookeeper.
    command: [java, -cp, "/conf:lib/*:/zookeeper/*", org.apache.zookeeper.server.quorum.QuorumPeerMain, /conf/zoo.cfg]
    files:
      /data/myid: "${number}"
      # A value from -Dtimeouts follows the default tickTime and overrides it.
      /conf/zoo.cfg: |
        tickTime=2000
        initLimit=10
        syncLimit=5
        ${timeouts}
        dataDir=/data
        clientPort=${port.client}
        admin.enableServer=false
        standaloneEnabled=false
        quorumListenOnAllIPs=true
        ${servers}
      /conf/logback.xml: |
        <configuration>
          <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS,UTC}Z %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="CONSOLE"/></root>
          <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
        </configuration>

lists:
  servers: {of: all, each: "server.${number}=${at.quorum}:${port.election}${role}", between: "\n"}

# ZooKeeper calls a non-voter an observer. A node takes its role from its own entry in the server list.
nodeRoles:
  nonVoter: {text: ":observer"}

# The leader and its followers drop each other after syncLimit ticks of silence. The timeout is not randomized.
timeouts:
  usual: 10 s
  shortest: 50 ms
  longest: 100 s
  step: 5 ms
  spread: 1
  heartbeat: {usual: 20 %, least: 20 %, most: 20 %}
  text: tickTime=${timeout.heartbeat}
  settings: zookeeper

ready: {ask: PROGRAM status}

# The election winner logs LEADING, but serves requests only in the broadcast phase, after a quorum has synced.
roles:
  majority: no
  log:
    line: '^(?<time>\S+Z) +[A-Z]+ +\[.*@\d+\] - (?<message>.*)$'
    lines:
      - {text: '^LOOKING$', role: Candidate, leader: none}
      - {text: '^(FOLLOWING|OBSERVING)$', role: Follower}
      - {text: '^Peer state changed: leading - broadcast$', role: Leader, term: next}

# A client uses the node that it is connected to, which forwards writes to the leader and serves reads locally.
clients:
  program: {command: [java, ZooKeeperClient.java]}
  libraries: ["org.apache.zookeeper:zookeeper:3.9.5", "com.fasterxml.jackson.core:jackson-databind:2.15.2"]
  vendored: lib
  stay: 10 s
  operations:
    status: {ask: PROGRAM status}
    put: {ask: PROGRAM put}
    put_if: {ask: PROGRAM put_if}
    get: {ask: PROGRAM get, reads: local}
