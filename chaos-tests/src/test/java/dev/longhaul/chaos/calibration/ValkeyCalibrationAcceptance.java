package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.experiment.Experiment;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.results.evaluation.Criterion;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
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

/** Two Valkey setups whose true behavior follows from their design. {@code .ci/full calibration} runs this class. */
@Tag("acceptance")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class ValkeyCalibrationAcceptance {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aServerWithoutPersistenceLosesWritesInEveryKill() throws IOException {
        Reported reported = killTwice("""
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
        Reported reported = killTwice("""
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

    private Reported killTwice(String services, String description) throws IOException {
        String image = Containers.system("valkey").images().get(0);
        Files.writeString(folder.resolve("compose.yaml"),
                "name: known\nservices:\n" + services.formatted(image).indent(2));
        Path file = Files.writeString(folder.resolve("longhaul.yaml"), "compose: compose.yaml\n" + description);
        RunConfig config = RealCase.kills(2, Map.of("systems", file.toString())).run(1);
        Path run = new Experiment(config, System.out).run(folder.resolve("runs")).directory();
        return RealCase.reported(RunReader.read(run), TrialKind.KILL);
    }
}
