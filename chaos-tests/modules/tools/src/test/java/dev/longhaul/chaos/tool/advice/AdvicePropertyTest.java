package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded tests of the rules of the advice. {@code -Dadvice.seeds} sets their length. */
class AdvicePropertyTest {
    private static final int SEEDS = Integer.getInteger("advice.seeds", 1);

    @TempDir
    private Path folder;

    /**
     * @param file has places for the value of a timing setting, and for a further line
     * @param setting its name
     * @param other a setting that can change a result
     */
    private record Product(String image, String file, String setting, int least, int most, String other) {
        @Override
        public String toString() {
            return image;
        }
    }

    /** @param named is in the console if the change has no effect */
    private record Change(String key, String value, String named) {}

    private static Stream<Arguments> seeded(Product... products) {
        return LongStream.range(0, SEEDS).boxed()
                .flatMap(seed -> Stream.of(products).map(product -> Arguments.of(product, seed)));
    }

    static Stream<Arguments> calculated() {
        return seeded(new Product("patroni", "loop_wait: 5\nttl: %d\n%s", "ttl", 30, 60, "check_timeline: true"),
                new Product("zookeeper", "syncLimit=%d\n%s", "syncLimit", 2, 9, "leaderServes=no"),
                new Product("sentinel", "sentinel down-after-milliseconds m %d\n%s", "down-after-milliseconds", 2000,
                        9000, "sentinel parallel-syncs m 2"));
    }

    static Stream<Arguments> simulated() {
        return seeded(
                new Product("etcd", "election-timeout: %d\n%s", "election-timeout", 1000, 3000,
                        "unsafe-no-fsync: true"),
                new Product("vault", "storage raft {\n performance_multiplier = %d\n}\n%s", "performance_multiplier", 1,
                        8, "disable_cache = true"));
    }

    /** Keys in capitals are not those of the topology. */
    private static Map<String, String> inputs(Product product, SplittableRandom random) {
        Map<String, String> inputs = new LinkedHashMap<>();
        inputs.put("nodes", "[a, b, c]");
        inputs.put("roundTrips", "{a: {b: %d, c: %d}, b: {c: %d}}".formatted(random.nextInt(2, 40),
                random.nextInt(2, 40), random.nextInt(2, 40)));
        inputs.put("local", "{roundTrip: 0.3, source: assumed}");
        inputs.put("VALUE", String.valueOf(random.nextInt(product.least, product.most)));
        inputs.put("TAG", "9.9.9");
        return inputs;
    }

    private AdviceReport report(Product product, Map<String, String> inputs) throws IOException {
        String text = product.file.formatted(Integer.parseInt(inputs.get("VALUE")), inputs.getOrDefault("OTHER", ""));
        Path file = Files.writeString(folder.resolve("own"), "image: " + product.image + ":" + inputs.get("TAG")
                + "\nconfig: |\n" + text.indent(2));
        return Reports.of(CurrentSettings.of(Optional.of(ConfigurationFile.read(file)),
                Stream.ofNullable(inputs.get("TIMEOUTS")).toList()), List.of(world(inputs)), " --regions r.yaml",
                inputs.containsKey("AGGRESSIVE"));
    }

    private World world(Map<String, String> inputs) {
        return Topologies.load(folder, inputs.entrySet().stream().filter(key -> !key.getKey().matches("[A-Z]+"))
                .map(key -> key.getKey() + ": " + key.getValue() + "\n").collect(Collectors.joining()));
    }

    private static List<Change> changes(Product product, SplittableRandom random) {
        return List.of(new Change("nodes", "[a, a, a, b, c]", ""), new Change("witnesses", "[c]", "witness"),
                new Change("nonVoters", "[c]", ""), new Change("clients", "[a]", "clients"),
                new Change("roundTrips", "{a: {b: 70, c: 80}, b: {c: 90}}", "RTTs"),
                new Change("oneWay", "{a: {b: 60}, b: {a: 5}}", "RTTs"),
                new Change("local", "{roundTrip: 1.5, source: assumed}", "RTTs"),
                new Change("jitter", "{share: 0.3, source: assumed}", "jitter"),
                new Change("drift", "{spread: 0.2, step: 10s, memory: 10min, source: assumed}", "drift"),
                new Change("episodes", "{perHour: 600, duration: 1s, added: 2ms-50ms, source: assumed}", "episodes"),
                new Change("loss", "{source: assumed, roundTrips: {a: {b: 2%}}}", "loss"),
                new Change("failures", "{leaderKill: 4, source: assumed}", "failures"),
                new Change("disturbances", "[{kind: silence, length: 40s, perDay: " + random.nextInt(1, 9) + "}]", ""),
                new Change("disturbances", "[{kind: disk_stall, length: 40s, perDay: 3}]", "stalls"),
                new Change("recordings", "[a.rec, b.rec, c.rec]", ""),
                new Change("observed", "{elections: 3, in: 30d, timeouts: default, source: logs}", ""),
                new Change("observed", "{elections: 3, in: 30d, timeouts: default, system: nats, source: logs}",
                        "observed"),
                new Change("VALUE", String.valueOf(product.most + product.least), ""),
                new Change("TIMEOUTS", product.setting + "=" + (product.most + product.least), ""),
                new Change("TAG", "1.2.3", "version"), new Change("AGGRESSIVE", "", "--aggressive"),
                new Change("OTHER", product.other, product.other.replaceAll("^sentinel |[ :=].*", "")));
    }

    private void writeRecordings() throws IOException {
        for (String site : List.of("a", "b", "c")) {
            List<String> lines = new ArrayList<>(List.of("longhaul-recording 2 " + site, "host 0 86400000",
                    "pause 9000 70000 70050"));
            Stream.of("a", "b", "c").filter(peer -> !peer.equals(site)).forEach(
                    peer -> lines.addAll(List.of("link 0 86400000 " + peer + " 20", "connection 0 0 " + peer)));
            Files.write(folder.resolve(site + ".rec"), lines);
        }
    }

    /** The figures and the answers, without what merely repeats an input. */
    private static String result(AdviceReport report) {
        JsonNode topology = Reports.json(report).at("/topologies/0");
        ((ObjectNode) topology).remove(List.of("nodes", "longest_rtt_ms"));
        return topology + " " + report.statements(Part.ANSWER, Part.REASON, Part.PRICE, Part.CAVEAT).toList();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("calculated")
    void eachInputChangesTheResultOrIsNamed(Product product, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, String> inputs = inputs(product, random);
        String before = result(report(product, inputs));
        writeRecordings();
        SoftAssertions softly = new SoftAssertions();
        for (Change change : changes(product, random)) {
            Map<String, String> changed = new LinkedHashMap<>(inputs);
            changed.put(change.key, change.value);
            AdviceReport report = report(product, changed);
            String console = Reports.console(report);
            boolean named = !change.named.isEmpty() && console.contains(change.named)
                    && report.statements(Part.UNUSED, Part.ASSUMED, Part.WARNING)
                            .anyMatch(statement -> statement.text().contains(change.named));
            softly.assertThat(named || !result(report).equals(before)).as("%s: %s", change, console).isTrue();
        }
        softly.assertAll();
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("simulated")
    void eachInputChangesASimulationOrIsNamed(Product product, long seed) throws IOException {
        eachInputChangesTheResultOrIsNamed(product, seed);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("simulated")
    void aHigherCountNeverShortensSimulatedAdvice(Product product, long seed) throws IOException {
        aHigherCountNeverShortensTheAdvice(product, seed);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("calculated")
    void aHigherCountNeverShortensTheAdvice(Product product, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        for (String disturbances : List.of("", "length: " + random.nextInt(900, 4000) + "ms, perMonth: 4")) {
            Map<String, String> inputs = inputs(product, random);
            if (!disturbances.isEmpty()) {
                inputs.put("disturbances", "[{kind: silence, " + disturbances + "}]");
                inputs.put("failures", "{leaderKill: " + random.nextInt(1, 5) + ", source: assumed}");
            }
            String timeouts = product.setting + "=" + random.nextInt(product.least, product.most);
            List<Long> advised = new ArrayList<>();
            for (int elections : new int[]{0, random.nextInt(16, 30), 31, 900}) {
                inputs.put("observed", "{elections: %d, in: 30d, timeouts: %s, source: logs}".formatted(elections,
                        timeouts));
                advised.add(report(product, inputs).topologies.get(0).recommendations().get(0).recommended()
                        .orElseThrow().timeout());
            }
            assertThat(advised).as("%s", inputs).isSorted();
        }
    }
}
