package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Criterion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Valkey setups whose true behavior follows from their design. {@code .ci/full calibration} runs this class. */
@Tag("acceptance")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class ValkeyCalibrationAcceptance {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aServerWithoutPersistenceLosesWritesInEveryKill() throws IOException {
        Reported reported = kill(2, """
                store: {image: "%s", command: [valkey-server, --save, "", --protected-mode, "no"]}
                """, """
                regions: {us-east-1: [store]}
                failover: 1 s
                clients: {connect: "store:6379", image: store}
                write: {ask: "RUN valkey-cli -e -h $HOST set ${key} ${value}", text: ^OK$}
                read: {ask: "RUN valkey-cli -e -h $HOST get ${key}"}
                """);
        assertThat(reported.trialsThatMissedTheRpo()).as("trials that missed the RPO")
                .isEqualTo(reported.trials().size());
        assertThat(reported.lostWrites().count()).isPositive();
        assertThat(reported.findings()).contains(Criterion.RPO, Criterion.SAFETY);
    }

    @Test
    void eachShardWithoutAReplicaIsASinglePointOfFailure() throws IOException {
        Files.writeString(folder.resolve("route.sh"), """
                case $2 in *[02468]) shard=shard0 ;; *) shard=shard1 ;; esac
                exec valkey-cli -e -t 2 -h $shard "$@"
                """);
        Reported reported = kill(2, """
                shard0: &shard
                  image: "%s"
                  command: [valkey-server, --appendonly, "yes", --appendfsync, always, --protected-mode, "no"]
                shard1: *shard
                """, """
                regions: {us-east-1: [shard0], eu-west-1: [shard1]}
                failover: 5 s
                clients: {connect: ["shard0:6379", "shard1:6379"], image: shard0, copy: [route.sh]}
                write: {ask: "RUN sh route.sh set ${key} ${value}", text: ^OK$}
                read: {ask: "RUN sh route.sh get ${key}"}
                """);
        assertThat(reported.singlePoints()).as("single points of failure").isEqualTo(2);
        assertThat(reported.downtime(true).censoredCount()).isPositive();
        assertThat(reported.lostWrites().count()).isZero();
        assertThat(reported.findings()).contains(Criterion.SINGLE_POINTS);
    }

    /** The setup does not wait for the replicas, whose first sync begins after 12 s. Settling takes 15 s. */
    @Test
    void aNewClusterSettlesSoThatAReplicaCanTakeOverInTheFirstFault() throws IOException {
        Reported reported = kill(1, """
                kv1: &node
                  image: "%s"
                  command: valkey-server --cluster-enabled yes --cluster-node-timeout 3000
                    --repl-diskless-sync-delay 12 --appendonly yes --protected-mode no
                kv2: *node
                kv3: *node
                kv4: *node
                kv5: *node
                kv6: *node
                init:
                  <<: *node
                  command: sh -c 'until valkey-cli --cluster create kv1:6379 kv2:6379 kv3:6379 kv4:6379 kv5:6379
                    kv6:6379 --cluster-replicas 1 --cluster-yes; do sleep 1; done'
                """, """
                topology: three-az
                regions: {eu-west-3a: [kv1, kv4], eu-west-3b: [kv2, kv5], eu-west-3c: [kv3, kv6]}
                jobs: [init]
                failover: 30 s
                clients: {connect: ["kv2:6379", "kv3:6379"], image: kv1}
                setup: [{ask: "RUN valkey-cli -h $HOST cluster info", text: "cluster_state:ok"}]
                write: {ask: "RUN valkey-cli -c -e -t 2 -h $HOST set ${key} ${value}", text: ^OK$}
                read: {ask: "RUN valkey-cli -c -e -t 2 -h $HOST get ${key}"}
                """);
        assertThat(reported.singlePoints()).as("single points of failure").isZero();
        assertThat(reported.downtime(true).censoredCount()).isZero();
        assertThat(RealCase.logs(folder).contains("Failover election won")).as("a replica took over").isTrue();
    }

    private Reported kill(int trials, String services, String description) throws IOException {
        String image = Containers.system("valkey").images().get(0);
        Files.writeString(folder.resolve("compose.yaml"),
                "name: known\nservices:\n" + services.formatted(image).indent(2));
        Path file = Files.writeString(folder.resolve("longhaul.yaml"), "compose: compose.yaml\n" + description);
        // A fault that writes do not survive lasts as long as the RTO.
        RunConfig config = RealCase.kills(trials, Map.of("systems", file.toString(), "objective.rto", "10s")).run(1);
        Path run = new Experiment(config, System.out).run(folder.resolve("runs")).directory();
        return RealCase.reported(RunReader.read(run), TrialKind.KILL);
    }
}
