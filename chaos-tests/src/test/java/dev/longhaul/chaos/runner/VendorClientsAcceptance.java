package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.VendorClient.Result;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the vendors' Go clients beside Longhaul's application, in the same trials. See {@code .ci/full routing}. */
@Tag("acceptance")
@Timeout(900)
class VendorClientsAcceptance {
    private static final Path PROGRAM = Path.of("target", "vendorclients").toAbsolutePath();
    /** Either client can meet each end of an outage one request later than the other. */
    private static final int RESOLUTION = 2;
    /** The documented resolution of the retry budget, in nanoseconds. */
    private static final long WAIT_RESOLUTION = 500_000_000;

    @TempDir
    private Path folder;
    private final List<VendorClient> clients = new CopyOnWriteArrayList<>();
    private volatile String current;

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("go", "build", "-C", "src/test/go", "-o", PROGRAM.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor()).isZero();
    }

    @AfterEach
    void stop() {
        clients.forEach(client -> client.process().destroy());
    }

    @Test
    void etcd() throws IOException {
        compare("etcd", List.of("pick-first", "round-robin"));
    }

    @Test
    void openBao() throws IOException {
        compare("openbao", List.of("balancer"));
    }

    /** @param modes the first routes as Longhaul does, and must agree with it */
    private void compare(String system, List<String> modes) throws IOException {
        RunConfig config = new RunProperties(Map.of("systems", system, "regions", "aws-us-3", "suites",
                "TimeToLeader,Maintenance", "faults", "kill,partition", "trials", "1", "app.rate",
                Integer.toString(3 * VendorClient.RATE), "app.mix", "write=1", "client.rate", "1", "concurrency", "1",
                "budget", "12m")).run(1);
        Run run = new Experiment(config, System.out,
                () -> watched(BackendFactory.open(config.backend(), config.images()), modes)).run(folder).analysis()
                .run();

        List<TrialRecord> valid = run.trials().stream().filter(TrialRecord::valid).toList();
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(valid).extracting(TrialRecord::kind)
                .contains(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.SCHEDULE);
        for (TrialRecord trial : valid) {
            List<Impact> regions = run.measurements().stream().filter(Impact.class::isInstance).map(Impact.class::cast)
                    .filter(impact -> impact.trial().equals(trial.trial()) && !impact.isolated()).toList();
            Result ours = regions.stream().map(impact -> new Result(impact.failed(), impact.retryBudget().nanos()))
                    .reduce(Result::plus).orElseThrow();
            String label = system + " " + trial.kind();
            print(label, "Longhaul", ours);
            for (String mode : modes) {
                print(label, mode, theirs(mode, trial, regions));
            }
            Result theirs = theirs(modes.get(0), trial, regions);
            long slack = (long) RESOLUTION * regions.size();
            softly.assertThat(ours.failed()).as(label + ": failed writes")
                    .isCloseTo(theirs.failed(), within(Math.max(slack, theirs.failed() / 5)));
            softly.assertThat(ours.longestWait()).as(label + ": longest wait").isCloseTo(theirs.longestWait(),
                    within(Math.max(WAIT_RESOLUTION, theirs.longestWait() / 5)));
        }
        softly.assertAll();
    }

    private Result theirs(String mode, TrialRecord trial, List<Impact> regions) throws IOException {
        Result all = new Result(0, 0);
        for (Impact region : regions) {
            all = all.plus(clients.stream().filter(client -> client.mode().equals(mode)
                    && client.trial().equals(trial.trial()) && client.region().equals(region.client()))
                    .findFirst().orElseThrow().between(region.t(), trial.phases().end()));
        }
        return all;
    }

    private static void print(String trial, String client, Result result) {
        System.out.printf(Locale.ROOT, "%s, %s: %d failed, longest wait %.2f s%n", trial, client, result.failed(),
                result.longestWait() / 1e9);
    }

    private Backend watched(Backend backend, List<String> modes) {
        return Proxies.proxy(Backend.class, (proxy, method, arguments) -> {
            Object result = method.invoke(backend, arguments);
            return result instanceof Cluster cluster ? watched(cluster, modes) : result;
        });
    }

    /** Each trial gets new clients, as it gets a new application. */
    private Cluster watched(Cluster cluster, List<String> modes) {
        return Proxies.proxy(Cluster.class, (proxy, method, arguments) -> {
            if (method.getName().equals("close") || method.getName().equals("clientHost")) {
                stop();
            }
            if (method.getName().equals("trial")) {
                current = (String) arguments[0];
            }
            if (method.getName().equals("clientHost")) {
                for (int client = 0; client < cluster.world().clients().size(); client++) {
                    for (String mode : modes) {
                        clients.add(VendorClient.start(PROGRAM, cluster, current, client, mode, folder));
                    }
                }
            }
            return method.invoke(cluster, arguments);
        });
    }
}
