package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Writes the files that describe a cluster of {@link StoreServer}s to Longhaul, and checks a run of that cluster. */
record RealCase(Path folder, Plant plant, boolean resyncs) {
    static final String IMAGES = "[\"eclipse-temurin:25-jre-noble\", \"longhaul/jre:25\"]";
    /** The allowance for one request on a busy host, and for the store to notice the kill. */
    private static final long LATENCY = 500 * Plant.MILLISECOND;

    /** Outages last 3 s, and a rollback drops 20 writes. */
    RealCase(Path folder, Behavior behavior, Plant.Symptom symptom) {
        this(folder, new Plant(behavior, symptom, 3 * Plant.SECOND, Plant.SECOND, 20), false);
    }

    /** Returns this case with an outage of 4 s that begins 3 s after the heal. */
    RealCase withResync() {
        return new RealCase(folder, plant, true);
    }

    Path descriptor() throws IOException {
        return write("calibration.yaml", """
                title: Calibration store
                version: "1"
                licence: Apache-2.0
                processes:
                  store:
                    images: %s
                    ports: {api: [nodes, clients]}
                    command: %s
                    environment: {CLASSES: "%s"}
                lists:
                  members: {of: all, each: "${at.api}", between: ","}
                timeouts: {usual: 1 s}
                ready: {ask: GET /}
                roles: none
                clients:
                  stay: 5 s
                  operations:
                    status: {ask: GET /, answers: [{status: 200, is: done}]}
                    put: {ask: "PUT /${key}/${value|url}", answers: [{status: 200, is: done}]}
                    get:
                      ask: GET /${key}
                      answers: [{status: 200, is: done, value: body}, {status: 404, is: absent}]
                  answers: [{status: 503, is: refused}]
                """, IMAGES, inContainer("${number} ${listen.api} ${members}"), encodedJar());
    }

    /** Clients connect to the store itself, so that no acknowledgement dies with the killed service. */
    Path compose() throws IOException {
        write("compose.yaml", """
                name: calibration
                services:
                  canary: {image: jre, command: %s, environment: &classes {CLASSES: "%s"}}
                  store: {image: jre, command: %s, environment: *classes}
                """, inContainer("0 0.0.0.0:8080 canary:8080,store:8080"), encodedJar(),
                inContainer("1 0.0.0.0:8080 canary:8080,store:8080"));
        return write("longhaul.yaml", """
                compose: compose.yaml
                images: {jre: %s}
                topology: three-az
                regions: {eu-west-3a: [canary], eu-west-3b: [store]}
                failover: 4 s
                clients: {connect: "store:8080"}
                write: {ask: "PUT /${key}/${value|url}"}
                read: {ask: "GET /${key}"}
                """, IMAGES);
    }

    Path write(String name, String format, Object... arguments) throws IOException {
        return Files.writeString(Files.createDirectories(folder).resolve(name), format.formatted(arguments));
    }

    /** Returns the arguments of {@code java} for a server, without the class path. */
    String arguments(String place) {
        return "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx64m -Dresync=%s %s %s %s %s %s %s %s".formatted(resyncs,
                StoreServer.class.getName(),
                place, plant.behavior(), plant.symptom(), plant.length(), plant.pause(), plant.writes());
    }

    /** A descriptor can give a container only text, and the official image has no compiler. */
    private String inContainer(String place) {
        return "[/bin/sh, -c, 'printenv CLASSES | base64 -d >/tmp/store.jar; exec java -cp /tmp/store.jar "
                + arguments(place) + "']";
    }

    private static String encodedJar() throws IOException {
        return Base64.getEncoder().encodeToString(jar());
    }

    /** Returns the server's whole class path. It has no class of Longhaul's, so the store cannot come to use one. */
    static byte[] jar() throws IOException {
        return jar(StoreServer.class, CalibrationStore.class, PlantedLimits.class, Plant.class, Behavior.class,
                Program.class);
    }

    static byte[] jar(Class<?>... types) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            for (Class<?> type : Stream.of(types).<Class<?>>flatMap(host -> Stream.of(host.getNestMembers()))
                    .toList()) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    in.transferTo(jar);
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the properties of a run that kills the first {@code trials} nodes in turn. */
    static RunProperties kills(int trials, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.putAll(Map.of("suites", "TimeToLeader", "faults", "kill", "trials", Integer.toString(trials)));
        return new RunProperties(all);
    }

    void runAndCheck(RunConfig config, TrialKind kind) throws IOException {
        Run run = RunReader.read(new Experiment(config, System.out).run(folder.resolve("runs")).directory());
        check(run, kind, new Truth(Files.readAllLines(find("n1-.*\\.log"))));
    }

    /** The truth holds on a busy host too, so this keeps the trials that Longhaul discarded for that reason. */
    static Reported reported(Run run, TrialKind kind) {
        return new Reported(Analysis.of(run.withTrials(run.trials().stream()
                .map(trial -> trial.cause().starved() ? asValid(trial) : trial).toList())), kind, LATENCY);
    }

    private static TrialRecord asValid(TrialRecord trial) {
        return new TrialRecord(trial.t(), trial.cluster(), trial.trial(), trial.cell(), trial.backend(), trial.kind(),
                trial.suites(), trial.seed(), trial.cap(), trial.phases(), trial.outcome(), true, "", trial.leader(),
                trial.before(),
                trial.after(), trial.traffic(), trial.recovery(), Optional.empty());
    }

    void check(Run run, TrialKind kind, Truth truth) {
        Comparison result = new Comparison(plant.behavior(), truth, reported(run, kind));
        System.out.println("Calibration errors of " + plant + ": " + result.errors());
        assertThat(result.mistakes()).as("%s", plant).isEmpty();
        assertThat(truth.lostWrites() > 0).as("the store lost writes")
                .isEqualTo(plant.behavior() == Behavior.DROPS_LAST_WRITES);
    }

    /** Returns the text of all logs under a folder. */
    static String logs(Path folder) throws IOException {
        StringBuilder logs = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                logs.append(Files.readString(log));
            }
        }
        return logs.toString();
    }

    private Path find(String name) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> found = files.filter(file -> file.getFileName().toString().matches(name)).toList();
            assertThat(found).as(name).hasSize(1);
            return found.get(0);
        }
    }
}
