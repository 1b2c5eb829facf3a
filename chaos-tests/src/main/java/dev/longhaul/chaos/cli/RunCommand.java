package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code longhaul run}: what {@code mvn verify -Pcross-region} runs, with the same properties; or one scenario from a file. */
@Command(name = "run", mixinStandardHelpOptions = true, description = {
        "Runs fault and latency trials, and writes an HTML report.",
        "Exit codes: 0 success, 1 safety violation, 2 inconclusive or invalid input, 3"
                + " objective missed, 4 harness failure."}, footer = {
                        "  longhaul run --cluster simulated --regions us-eu-ap",
                        "  longhaul run --systems etcd --regions us-eu-ap --faults kill,partition --trials 10",
                        "  longhaul run --timeouts 150-300,1000-2000/100 --objective.timeToLeader 2s",
                        "  longhaul run study.yaml --plan",
                        "  longhaul run vault.hcl --regions us-eu-ap",
                        "  longhaul run my-scenario.yaml"})
final class RunCommand extends RunOptions {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "A study file, a scenario file with a topology, timeouts,"
            + " a workload and a"
            + " fault schedule, or the file that 'longhaul init' wrote for a Compose project. Properties"
            + " override the file. It can also be a product's configuration file, such as vault.hcl.")
    private Path scenario;

    @Mixin
    private SparkRun.Options spark;

    @Override
    SparkRun.Options spark() {
        return spark;
    }

    @Override
    Optional<ConfigurationFile> configuration() {
        Optional<ConfigurationFile> found = Optional.ofNullable(scenario).filter(Files::isRegularFile)
                .flatMap(ConfigurationFile::find);
        if (found.isPresent()) {
            scenario = null;
        }
        return found;
    }

    @Override
    List<String> words() {
        return scenario == null ? List.of("run") : List.of("run", scenario.toString());
    }

    @Override
    public List<Setting<?>> properties() {
        return Settings.all();
    }

    @Override
    RunConfig config(RunProperties given, long freshSeed) {
        return scenario == null ? given.run(freshSeed) : given.scenario(scenario, freshSeed);
    }

    /** {@code longhaul decision}: what {@code mvn verify -Pdecision} runs, with the same properties. */
    @Command(name = "decision", mixinStandardHelpOptions = true, description = {
            "Compares products or deployments against your RTO and RPO.",
            "Writes decision.html next to the report. Needs a container engine."}, footer = {
                    "  longhaul decision --systems etcd,openbao --objective.rto 5s",
                    "  longhaul decision --deployments all --budget 40m",
                    "  longhaul decision --existing-cluster my-cluster.yaml"})
    static final class Decision extends RunOptions {
        @Parameters(paramLabel = "FILE", arity = "0..1", description = "A study file, or a product's configuration file, such as"
                + " vault.hcl, whose settings are tested.")
        private Optional<Path> file = Optional.empty();

        @Mixin
        private SparkRun.Options spark;

        @Override
        SparkRun.Options spark() {
            return spark;
        }

        @Override
        Optional<ConfigurationFile> configuration() {
            return isStudy() ? Optional.empty() : file.map(ConfigurationFile::read);
        }

        @Override
        List<String> words() {
            return isStudy() ? List.of("decision", file.get().toString()) : List.of("decision");
        }

        private boolean isStudy() {
            return file.filter(path -> path.toString().matches("(?s).*\\.ya?ml") && Files.isRegularFile(path))
                    .filter(path -> ConfigurationFile.find(path).isEmpty() && Study.is(path)).isPresent();
        }

        @Override
        public List<Setting<?>> properties() {
            return Settings.in(Mode.DECISION);
        }

        @Override
        RunConfig config(RunProperties given, long freshSeed) {
            return isStudy() ? given.scenario(file.get(), freshSeed) : given.decision(freshSeed);
        }
    }

    /** {@code longhaul chaos}: what {@code mvn verify -Pchaos} runs, with the same properties. */
    @Command(name = "chaos", mixinStandardHelpOptions = true, description = {
            "Runs random fault schedules against the built-in node for a set time."}, footer = {
                    "  longhaul chaos --for 10m",
                    "  longhaul chaos --cluster simulated --faults pause,partition --for 1h"})
    static final class Chaos extends RunOptions {
        @Override
        public List<Setting<?>> properties() {
            // Chaos mode tests only the built-in node.
            return Settings.in(Mode.CHAOS).stream()
                    .filter(setting -> setting != Settings.SYSTEMS && setting != Settings.OPTIONS).toList();
        }

        @Override
        RunConfig config(RunProperties given, long freshSeed) {
            return given.chaos(freshSeed);
        }
    }
}
