# Cassandra with lightweight transactions, accessed through the Java driver. There is no leader. Keys:
# docs/reference/descriptor.md.
title: Cassandra with lightweight transactions (Paxos)
category: wide-column database
version: 5.0.9
licence: Apache-2.0
tried: yes

# By default, a node acknowledges a write before syncing it, and syncs every 10 s. Acknowledged writes survive process
# crashes, but not a power loss on most nodes. To sync each write, replace both commitlog_sync lines with
# 'commitlog_sync: batch'.
processes:
  cassandra:
    images: ["cassandra:5.0.9", "longhaul/cassandra:5.0.9"]
    build: cassandra
    ports: {storage: nodes, cql: clients}
    command: [/bin/sh, /start.sh]
    files:
      /start.sh: |
        # Nodes gossip IP addresses, which must be valid on every node. Node N is therefore 127.0.1.N everywhere. On the
        # other nodes, that address is a relay to the link to node N.
        ${links}
        # Longhaul's earlier image has the jars in /cassandra.
        lib=/opt/cassandra/lib
        [ -d $lib ] || lib=/cassandra
        for package in java.io java.lang java.lang.module java.lang.reflect java.math java.nio java.util java.util.concurrent \
          java.util.concurrent.atomic jdk.internal.loader jdk.internal.math jdk.internal.misc jdk.internal.module jdk.internal.ref \
          jdk.internal.reflect jdk.internal.util jdk.internal.util.jar sun.nio.ch; do
          set -- "$@" --add-exports java.base/$package=ALL-UNNAMED --add-opens java.base/$package=ALL-UNNAMED
        done
        exec java "$@" --add-exports java.management.rmi/com.sun.jmx.remote.internal.rmi=ALL-UNNAMED \
          --add-exports java.rmi/sun.rmi.registry=ALL-UNNAMED --add-exports java.rmi/sun.rmi.server=ALL-UNNAMED \
          --add-opens jdk.management/com.sun.management.internal=ALL-UNNAMED \
          -javaagent:$(echo $lib/jamm-*.jar) -Djdk.attach.allowAttachSelf=true -Dio.netty.tryReflectionSetAccessible=true \
          -Xms512m -Xmx512m -XX:+UseSerialGC -Djava.net.preferIPv4Stack=true \
          -Dcassandra.config=file:///cassandra.yaml -Dcassandra.storagedir=${data} -Dcassandra.logdir=${data}/log \
          -Dlogback.configurationFile=/logback.xml -Dcassandra.skip_wait_for_gossip_to_settle=0 -Dcassandra-foreground=yes \
          -cp "$lib/*" org.apache.cassandra.service.CassandraDaemon
      /relay.pl: |
        # relay.pl FROM TO: forwards TCP connections. The official image has no socat, but every Debian or Ubuntu image has Perl.
        use IO::Socket::INET;
        use Socket qw(IPPROTO_TCP TCP_NODELAY);
        $SIG{CHLD} = $SIG{PIPE} = 'IGNORE';
        my $server = IO::Socket::INET->new(LocalAddr => $ARGV[0], Listen => 64, ReuseAddr => 1) or die "cannot listen on $ARGV[0]: $!";
        while (1) {
          my $from = $server->accept or next;
          next if fork // 1;
          close $server;
          my $to = IO::Socket::INET->new($ARGV[1]) or exit;
          $_->setsockopt(IPPROTO_TCP, TCP_NODELAY, 1) for $from, $to;
          # One process for each direction. The first that ends closes both.
          ($from, $to) = ($to, $from) if fork // exit;
          while (sysread $from, my $bytes, 65536) { print $to $bytes or last }
          shutdown $_, 2 for $from, $to;
          exit;
        }
      /cassandra.yaml: |
        cluster_name: ${run}
        num_tokens: 1
        # A new cluster has no data to stream, and all its nodes start together.
        auto_bootstrap: false
        partitioner: org.apache.cassandra.dht.Murmur3Partitioner
        endpoint_snitch: SimpleSnitch
        seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "${seeds}"}]}]
        storage_port: ${port.storage}
        listen_address: ${node}
        broadcast_address: 127.0.1.${number}
        listen_on_broadcast_address: true
        rpc_address: 0.0.0.0
        broadcast_rpc_address: 127.0.1.${number}
        native_transport_port: ${port.cql}
        commitlog_sync: periodic
        commitlog_sync_period: 10000ms
        # cassandra_latest.yaml sets v2 for new clusters. The older variant needs four round trips per write.
        paxos_variant: v2
      /logback.xml: |
        <configuration>
          <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%date{"yyyy-MM-dd'T'HH:mm:ss.SSSX",UTC} %-5level %logger{0} - %msg%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="CONSOLE"/></root>
        </configuration>

lists:
  links:
    of: others
    each: "perl /relay.pl 127.0.1.${number}:${port.storage} ${at.storage} &"
    between: "\n"
  seeds: {of: all, each: "127.0.1.${number}:${port.storage}", between: ","}

# There are no elections. A request that depends on a failed node gets its response after this time.
timeouts: {usual: 2 s}

ready: {ask: PROGRAM ready, within: 3 min}
setup:
  - {ask: PROGRAM create_table, within: 2 min}
  - {ask: PROGRAM status, at: each, restart: yes}
roles: none

# All writes are conditional, because plain writes to the same row would break linearizability. Reads use SERIAL
# consistency, so writes can commit at the driver's default of LOCAL_ONE. There is no put_if, because Cassandra compares
# values and has no version numbers.
clients:
  program: {command: [java, CassandraClient.java]}
  libraries: ["org.apache.cassandra:java-driver-core:4.19.4"]
  vendored: lib/cassandra
  stay: 10 s
  # Transactions on one row run one at a time. With long RTTs and only 4 keys, they would queue.
  keys: many
  operations:
    status: {ask: PROGRAM status}
    put: {ask: PROGRAM put}
    get: {ask: PROGRAM get, reads: linearizable}
