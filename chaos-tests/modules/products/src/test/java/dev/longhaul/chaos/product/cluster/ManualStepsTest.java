package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do for a system after a fault, done on machines that are made up. */
class ManualStepsTest {
    private final List<String> commands = new ArrayList<>();

    /** Machines that answer as a test says. */
    private final class Machines implements Ground {
        private final Ground nodes = new Loopback(3);
        private final List<Companion> beside;
        private final BiFunction<Integer, String, Ran> answers;

        Machines(List<Companion> beside, BiFunction<Integer, String, Ran> answers) {
            this.beside = beside;
            this.answers = answers;
        }

        @Override
        public int size() {
            return nodes.size();
        }

        @Override
        public List<Companion> beside() {
            return beside;
        }

        /** The first region is the first node's, and has the first of those beside them. */
        @Override
        public List<Integer> with(Collection<Integer> lost) {
            return lost.contains(0) && !beside.isEmpty() ? List.of(3) : List.of();
        }

        @Override
        public String listen(int node, String port) {
            return nodes.listen(node, port);
        }

        @Override
        public String dialled(int from, int to, String port) {
            return nodes.dialled(from, to, port);
        }

        @Override
        public InetSocketAddress reached(int node, String port) {
            return nodes.reached(node, port);
        }

        @Override
        public String region(int process) {
            return process < size() ? "" : beside.get(process - size()).region();
        }

        @Override
        public String data(int node) {
            return nodes.data(node);
        }

        @Override
        public Ran run(int process, List<String> command, Duration within) {
            String text = String.join(" ", command);
            commands.add("n" + process + " " + text.replaceAll(".*(pg_\\w+|follow|look).*", "$1"));
            return answers.apply(process, text);
        }
    }

    private static Ran said(String text) {
        return new Ran(OptionalLong.of(0), text + "\n");
    }

    private List<Optional<String>> taken(String name, Fault fault, Purpose purpose,
            BiFunction<Integer, String, Ran> answers) throws InterruptedException {
        return taken(name, fault, purpose, answers, 0);
    }

    private List<Optional<String>> taken(String name, Fault fault, Purpose purpose,
            BiFunction<Integer, String, Ran> answers, Integer... hit) throws InterruptedException {
        DescribedSystem system = DescribedSystem.load(name);
        Ground ground = new Machines(system.beside(World.load("us-eu-ap")), answers);
        ClusterNames names = new ClusterNames(system.descriptor(), ground, "run", Optional.empty());
        names.keep("token", "told-at-set-up");
        DescribedDeployment cluster = new DescribedDeployment(names, system.images(), Optional.empty());
        List<Optional<String>> came = new ArrayList<>();
        for (Step step : cluster.steps(new Effect(fault, List.of(hit), 1, 1, 1, 0, 0, ""), purpose)) {
            came.add(step.take());
        }
        return came;
    }

    private Optional<String> unhealthy(BiFunction<Integer, String, Ran> answers) throws InterruptedException {
        DescribedSystem system = DescribedSystem.load("openbao-patroni-strict");
        Ground ground = new Machines(system.beside(World.load("us-eu-ap")), answers);
        ClusterNames names = new ClusterNames(system.descriptor(), ground, "run", Optional.empty());
        names.keep("token", "the-root-token");
        return new DescribedDeployment(names, system.images(), Optional.empty()).unhealthy().map(Reason::text);
    }

    @Test
    void theHealthCheckRunsInEveryProcessThatHasOne() throws InterruptedException {
        assertEquals(Optional.empty(), unhealthy((process, command) -> said("")));
        assertEquals(List.of("n6", "n7", "n8"), commands.stream().map(command -> command.split(" ")[0]).toList());
    }

    @Test
    void aPlacementIsReportedByRegionWithoutSecrets() {
        DescribedSystem system = DescribedSystem.load("openbao-patroni-strict");
        Ground ground = new Machines(system.beside(World.load("us-eu-ap")),
                (process, command) -> said("primary in n" + process + ", standby in n7, the-root-token"));
        ClusterNames names = new ClusterNames(system.descriptor(), ground, "run", Optional.empty());
        names.keep("token", "the-root-token");
        DescribedDeployment cluster = new DescribedDeployment(names, system.images(), Optional.empty());
        List<String> notes = new ArrayList<>();
        cluster.reportTo(new Deployment.Observer() {
            @Override
            public void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources) {
                notes.add(kind + " " + text);
                assertThat(text.ownWords()).doesNotContain("primary");
            }

            @Override
            public void failed(ClusterFailure why) {
                throw why;
            }
        });
        assertEquals(Optional.empty(), cluster.placement().orElseThrow().attempt());
        cluster.placement().orElseThrow().giveUp(Reason.own("it timed out"));
        assertEquals(Optional.empty(), cluster.placement());
        assertThat(notes.toString()).doesNotContain("the-root-token").contains(
                "FACT primary in us-east-1, standby in eu-west-1", "WARNING Longhaul could not place patroni");
    }

    @Test
    void aFailedHealthCheckNamesTheProcessAndHidesSecrets() throws InterruptedException {
        String failure = unhealthy((process, command) -> new Ran(OptionalLong.of(process == 7 ? 1 : 0),
                "not streaming: the-root-token")).orElseThrow();

        assertTrue(failure.matches("patroni n7 did not become healthy .*status 1: not streaming.*"), failure);
        assertFalse(failure.contains("the-root-token"), failure);
    }

    @Test
    void theStandbyThatHasMostIsPromotedAndTheOthersLookForIt() throws Exception {
        List<Optional<String>> came = taken("postgres-standby", new Fault.Kill(Target.LEADER), Purpose.RECOVERY,
                (process, command) -> said(command.contains("promote") ? "t" : process == 2 ? "100" : "99"));

        assertEquals(List.of(Optional.empty(), Optional.empty()), came);
        assertEquals(List.of("n1 pg_last_wal_replay_lsn", "n2 pg_last_wal_replay_lsn", "n2 pg_promote",
                "n1 look", "n2 look"), commands);
    }

    @Test
    void onceTheFaultIsOverTheOldPrimaryFollows() throws Exception {
        taken("postgres-standby", new Fault.Kill(Target.LEADER), Purpose.RETURN, (process, command) -> said(""));

        assertEquals(List.of("n0 follow"), commands);
    }

    @Test
    void aStepThatIsNotDoneSaysWhereAndWhyWithoutSecrets() throws Exception {
        String told = taken("postgres-standby", new Fault.Kill(Target.LEADER), Purpose.RECOVERY,
                (process, command) -> command.contains("promote") ? said("f") : said("1")).get(0).orElseThrow();
        assertEquals("n1 exited with status 0: f", told);

        String silent = taken("postgres-standby", new Fault.Kill(Target.LEADER), Purpose.RECOVERY,
                (process, command) -> new Ran(OptionalLong.of(2), "no route")).get(0).orElseThrow();
        assertEquals("the 'most' command did not print a number on any surviving machine", silent);
    }

    /** The end of a process leaves the database beside it, the loss of its region does not. */
    @Test
    void aDatabaseBesideTheNodesIsPromotedWhereItsRegionIsLostAlone() throws Exception {
        assertEquals(List.of(), taken("openbao-replica", new Fault.Kill(Target.LEADER), Purpose.RECOVERY,
                (process, command) -> said("t")));

        assertEquals(List.of(Optional.empty()), taken("openbao-replica", new Fault.RegionLoss(Target.LEADER),
                Purpose.RECOVERY, (process, command) -> said("t")));
        assertEquals(List.of("n4 pg_promote"), commands);
    }

    @Test
    void theEndOfAllNodesLeavesTheDatabasesBesideThem(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("all-end.yaml");
        Files.writeString(file, Files.readString(Path.of("systems/openbao-replica.yaml"))
                .replace("after: [region_loss, region_cut_off]", "after: [kill_all]"));
        taken(file.toString(), new Fault.KillAll(), Purpose.RECOVERY, (process, command) -> said("t"), 0, 1, 2);

        assertEquals(List.of("n3 pg_promote"), commands);
    }

    /** All old nodes are stopped before the first of them joins again, and none by the end of one alone. */
    @Test
    void aFarCopyGoesOnAloneAndGivesTheLeadBackToEmptiedNodes() throws Exception {
        Fault lost = new Fault.RegionLoss(Target.LEADER);
        for (Fault alone : List.of(new Fault.Kill(Target.LEADER), new Fault.CutOff(Target.LEADER))) {
            assertEquals(List.of(), taken("openbao-far-copy", alone, Purpose.RECOVERY, (process, command) -> said("")));
        }
        assertEquals(1, taken("openbao-far-copy", new Fault.CutOff(new Target.Region("us-east-1")), Purpose.RECOVERY,
                (process, command) -> said(""), 0, 1).size());

        commands.clear();
        taken("openbao-far-copy", lost, Purpose.RECOVERY, (process, command) -> said(""), 0, 1);
        assertEquals(List.of("n2 /bin/sh /alone.sh"), commands);

        commands.clear();
        taken("openbao-far-copy", lost, Purpose.RETURN, (process, command) -> said(""), 0, 1);
        String wipe = " /bin/sh -c touch /tmp/held; kill -9 $(cat /tmp/server); eval \"$STOP\""
                + " && rm -rf /data/raft /data/vault.db";
        assertEquals(List.of("n0" + wipe, "n1" + wipe, "n0 /bin/sh -c eval \"$START\"",
                "n1 /bin/sh -c eval \"$START\"", "n2 /bin/sh /home.sh told-at-set-up"), commands);
    }

    @Test
    void theLastSnapshotIsRestoredWhereSomebodyIsLeftAndItsStateTakenHomeFromThere() throws Exception {
        Fault cut = new Fault.CutOff(new Target.Region("us-east-1"));
        taken("openbao-snapshots", cut, Purpose.RECOVERY, (process, command) -> said(""), 0, 1);
        taken("openbao-snapshots", cut, Purpose.RETURN, (process, command) -> said(""), 0, 1);

        assertEquals(List.of("n2 /bin/sh /restore.sh told-at-set-up", "n2 /bin/sh /home.sh told-at-set-up"), commands);
    }

    @Test
    void aNodeIsToldOfTheDatabaseInItsOwnRegion() {
        DescribedSystem system = DescribedSystem.load("openbao-replica");
        List<Companion> beside = system.beside(World.load("us-eu-ap"));
        assertEquals(List.of("us-east-1", "eu-west-1"), beside.stream().map(Companion::region).toList());
        assertFalse(system.descriptor().lists().get("servers").near());
        assertTrue(system.descriptor().lists().get("database").near());
    }
}
