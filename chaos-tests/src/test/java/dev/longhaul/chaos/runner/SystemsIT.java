package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.ActiveChanged;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.Violation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs of other products, unmodified; and what comes of descriptors that are wrong about them. */
@Tag("long")
@Timeout(480)
class SystemsIT {
    private static final String LEADS = "became leader at term";
    /** How OpenBao spells a token. */
    private static final Pattern TOKEN = Pattern.compile("\\bs\\.[A-Za-z0-9]{20,}");

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();

    private Run run(String... given) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("regions", "single-zone", "twin", "off"));
        for (int i = 0; i < given.length; i += 2) {
            properties.put(given[i], given[i + 1]);
        }
        Finished finished = new Experiment(new RunProperties(properties).run(1),
                new PrintStream(told, true, StandardCharsets.UTF_8)).run(folder.resolve("runs"));
        exit = finished.exit();
        trials = finished.analysis().trials();
        answer = finished.analysis().safety().answer();
        violations = finished.analysis().safety().violations();
        return RunReader.read(finished.directory());
    }

    private ExitCode exit;
    private List<TrialResult> trials;
    private Answer answer;
    private List<Violation> violations;

    private String told() {
        return told.toString(StandardCharsets.UTF_8);
    }

    /** The descriptor of etcd with some things about it changed: each right text, and what stands there instead. */
    private String etcd(String name, String... changes) throws IOException {
        String text = Files.readString(Path.of("systems", "etcd.yaml"));
        for (int i = 0; i < changes.length; i += 2) {
            int place = text.indexOf(changes[i]);
            assertTrue(place > 0, changes[i]);
            text = text.substring(0, place) + changes[i + 1] + text.substring(place + changes[i].length());
        }
        return Files.writeString(folder.resolve(name + ".yaml"), text).toString();
    }

    /** The descriptor as a release shipped it. */
    private String released(String name) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/released/d61066d1-systems.zip"))) {
            return Files.copy(zip.getPath(name + ".yaml"), folder.resolve(name + ".yaml")).toString();
        }
    }

    /** The smoke test of packet links. */
    @Test
    void twoReleasedDescriptorsGoThroughAKillAndACutOffOnPackets() throws IOException {
        Containers.system("etcd");
        Path openbao = Path.of(released("openbao"));
        if (!Containers.system("openbao").images().get(0).startsWith("longhaul/")) {
            // Only Longhaul's own image has the path that the released descriptor names.
            Files.writeString(openbao, Files.readString(openbao).replace("/bin/bao", "bao"));
        }

        Run run = run("systems", released("etcd") + "," + openbao, "suites", "TimeToLeader", "faults", "kill,cut-off",
                "trials", "1", "timeouts", "1000-2000");

        assertEquals(Answer.OK, answer, this::told);
        assertEquals(Set.of("etcd kill", "etcd cut_off", "openbao kill", "openbao cut_off"),
                trials.stream().filter(trial -> trial.takeover().filter(found -> !found.censored()).isPresent())
                        .map(trial -> trial.trial().cell().system() + " "
                                + trial.trial().kind().name().toLowerCase(java.util.Locale.ROOT))
                        .collect(Collectors.toSet()),
                this::told);
        assertEquals(List.of("etcd", "openbao"), run.header().systems().stream().map(SystemRecord::name).toList());
        assertEquals(Optional.of(LinkKind.PACKETS), LinkKind.of(run.header()), this::told);
        assertTrue(run.header().command().contains(" -Dlinks=packets "), run.header()::command);
        Set<String> active = run.events().stream().filter(ActiveChanged.class::isInstance)
                .map(event -> event.cluster()).collect(Collectors.toSet());
        assertEquals(1, active.size(), "OpenBao alone says when it serves");
        assertNoSecretIn(run.directory());
    }

    /** OpenBao's active node dies and another takes the lock in the database; PostgreSQL's primary dies and somebody promotes a standby. */
    @Test
    @Tag("acceptance")
    void bothWaysOfBeingAvailableOnPostgresGoThroughAKill() throws IOException {
        Containers.system("openbao-postgres");
        Containers.system("postgres-standby");

        Run run = run("systems", "openbao-postgres,postgres-standby", "suites", "TimeToLeader", "faults", "kill",
                "trials", "1");

        assertEquals(List.of("openbao-postgres", "postgres-standby"), trials.stream()
                .filter(trial -> trial.takeover().filter(found -> !found.censored()).isPresent())
                .map(trial -> trial.trial().cell().system()).toList(), this::told);
        assertEquals(List.of(true, true, true), run.steps().stream().map(ManualStep::done).toList(), this::told);
        assertEquals("promote the most up-to-date standby", run.steps().get(0).step());
        assertNoSecretIn(run.directory());
    }

    /** The region of all voters is lost; a node elsewhere goes on alone, and they have its data when they lead again. */
    @Tag("acceptance")
    @Test
    void aFarCopyIsMadeAClusterAndGivesTheLeadBack() throws IOException {
        Containers.system("openbao-far-copy");

        Run run = run("regions", "us-eu-ap", "options", "far-copy", "suites", "TimeToLeader", "faults", "region",
                "trials", "1");

        assertEquals(List.of("recovery true", "return true", "return true", "return true"), run.steps().stream()
                .map(step -> step.purpose().name().toLowerCase(java.util.Locale.ROOT) + " " + step.done()).toList(),
                this::told);
        TrialResult lost = trials.get(0);
        assertEquals(TrialKind.REGION_LOSS, lost.trial().kind());
        assertTrue(lost.trial().valid(), this::told);
        assertFalse(lost.takeover().orElseThrow().censored(), this::told);
        assertNoSecretIn(run.directory());
    }

    /** An old leader that stops cleanly hands over to another old node, which then overwrites the replica's log. */
    @Tag("acceptance")
    @Test
    void theFailbackAfterAPartitionElectsNoOldNode() throws IOException {
        Containers.system("openbao-far-copy");
        Run run = run("regions", "us-eu-ap", "options", "far-copy", "suites", "TimeToLeader", "faults", "cut-off",
                "trials", "3", "probe.rate", "5");

        assertTrue(run.steps().size() >= 12 && run.steps().stream().allMatch(ManualStep::done), this::told);
        run.steps().stream().filter(step -> step.step().startsWith("stop the old nodes"))
                .forEach(stop -> assertEquals(List.of(), run.events().stream()
                        .filter(event -> event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader)
                        .filter(event -> event.cluster().equals(stop.cluster()) && event.t() > stop.t()
                                && event.t() < stop.end())
                        .toList()));
    }

    private void assertNoSecretIn(Path directory) throws IOException {
        assertFalse(TOKEN.matcher(told()).find(), this::told);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(TOKEN.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find(), file::toString);
            }
        }
    }

    /** An image that is not the router's makes packet links unavailable. */
    private static String noRouter() {
        return Containers.setup().images().node().name();
    }

    @Test
    void explicitPacketLinksNeverFallBack() {
        String message = assertThrows(BadChoice.class, () -> run("links", "packets", "image.packets", noRouter()))
                .getMessage();

        assertTrue(message.startsWith("-Dlinks=packets: "), message);
    }

    @Tag("acceptance")
    @Test
    void addedTrialsKeepTheLinksOfTheEarlierRun() throws IOException {
        Containers.system("etcd");
        Run first = run("systems", "etcd", "suites", "TimeToLeader", "faults", "kill", "trials", "1", "seed", "2",
                "links", "longhaul");

        Run both = run("systems", "etcd", "suites", "TimeToLeader", "faults", "kill", "trials", "1", "add",
                first.directory().toString());

        assertEquals(Optional.of(LinkKind.LONGHAUL), LinkKind.of(both.header()));
        assertTrue(both.trials().size() > first.trials().size(), this::told);
    }

    /** The run also falls back to the proxy. */
    @Tag("acceptance")
    @Test
    void systemsThatCannotRunAreNamedAndTheOthersAreMeasured() throws IOException {
        Containers.system("etcd");
        String ends = etcd("ends", "--logger=zap", "--no-such-flag");
        String silent = etcd("silent", LEADS, "became emperor at term");
        String udp = etcd("udp", "\nprocesses:", "\nlinks: packets\nprocesses:");

        Run run = run("systems", String.join(",", ends, silent, udp, "etcd"), "suites", "TimeToLeader", "faults",
                "kill", "trials", "1", "image.packets", noRouter());

        assertEquals(List.of("etcd"), run.trials().stream().map(trial -> trial.cell().system()).toList(), this::told);
        assertEquals(List.of(true, true, true, false), run.header().cells().stream()
                .map(cell -> cell.leftOut().stream().anyMatch(left -> left.kind() == TrialKind.KILL)).toList());
        assertTrue(why(run, 0).matches("node \\d of cluster c\\d exited unexpectedly with status 2: .*no-such-flag.*"
                + " Full log: .*"),
                why(run, 0));
        assertTrue(why(run, 1).startsWith("leader not detected"), why(run, 1));
        assertTrue(why(run, 2).startsWith("udp needs packet links, which are unavailable: "), why(run, 2));
        assertEquals(ExitCode.UNKNOWN, exit);
        assertTrue(run.header().command().contains(" -Dlinks=longhaul "), run.header()::command);
        for (String text : List.of(told(), Files.readString(run.directory().resolve("report.html")),
                Files.readString(run.directory().resolve("decision.html")))) {
            assertTrue(text.contains("This run uses the embedded proxy, because packet links are unavailable"), text);
        }
    }

    private static String why(Run run, int cell) {
        return run.header().cells().get(cell).leftOut().stream().filter(left -> left.kind() == TrialKind.KILL)
                .map(LeftOut::why).findFirst().orElse("");
    }

    /** Clients take any member for one that may answer, also one that is cut off. */
    @Tag("extended")
    @Test
    void readsThatOnlyClaimToBeLinearizableAreFoundOut() throws IOException {
        Containers.system("etcd");
        String read = "reads: linearizable\n      ask: POST /v3/kv/range\n      body: '{\"key\":\"${key|base64}\"";
        String told = "is: done, term: /raftTerm}";
        String claims = etcd("claims", read, read + ",\"serializable\":true", told, "leader: itself, " + told);
        Path cut = Files.writeString(folder.resolve("cut.yaml"),
                "schedule:\n  - {at: 1s, fault: cut_off, target: leader, for: 8s}\n");

        run("regions", "three-az", "systems", claims, "suites", "Safety", "faults", cut.toString(), "trials", "1",
                "links", "longhaul");

        assertEquals(ExitCode.UNSAFE, exit, this::told);
        assertTrue(violations.stream().anyMatch(found -> found.kind() == Violation.Kind.STALE_READ), this::told);
    }
}
