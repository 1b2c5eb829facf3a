package dev.longhaul.chaos.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OptionsTest {
    private static RunConfig decision(String options) {
        return new RunProperties(Map.of("options", options)).decision(7);
    }

    /** A node far from its database takes a write a second: more would be no measure of the fault. */
    @Test
    void anOptionOfLonghaulsOwnNodeIsRefusedAtItsPlace(@TempDir Path folder) throws IOException {
        Path option = Files.writeString(folder.resolve("here.yaml"), "title: Here\nsystem: longhaul\n");

        String message = assertThrows(ProfileException.class, () -> decision(option.toString())).getMessage();

        assertTrue(message.startsWith(option + ":2:1: system: a deployment cannot use the built-in node"), message);
    }

    @Test
    void clientsOfOptionsUseManyKeysAndWaitLongUnlessToldOtherwise() {
        Workload clients = decision("one-database").workload();
        assertEquals(5, clients.rate());
        assertEquals(100, clients.keys());
        assertEquals(10_000_000_000L, clients.opTimeout());
        assertEquals(20,
                new RunProperties(Map.of("options", "one-database", "client.rate", "20")).decision(7).workload()
                        .rate());
        assertEquals(5, new RunProperties(Map.of()).decision(7).workload().rate());
    }

    /** All systems of a run have the same clients. */
    @Test
    void clientsShareManyKeysWhereASystemOfTheRunNeedsThem() {
        assertEquals(100, keys(Map.of("systems", "etcd,vault")));
        assertEquals(7, keys(Map.of("systems", "etcd,vault", "client.keys", "7")));
        assertEquals(100, keys(Map.of("systems", "etcd,openbao")));
        assertEquals(4, keys(Map.of("systems", "etcd")));
    }

    private static int keys(Map<String, String> given) {
        return new RunProperties(given).run(7).workload().keys();
    }

    @Test
    void allOptionsOfTheProjectArePlannedForOneTable() {
        Plan plan = Plan.of(decision("all"));

        assertEquals(OptionChoices.names().size(), plan.cells().size());
        assertEquals(1, plan.inTurn().size(), "they run one after another");
        assertTrue(plan.worlds().stream().allMatch(world -> world.world().name().startsWith("us-eu-ap")));
    }

    @Test
    void anOptionHasItsOwnSettingsAndPlaces() {
        RunConfig selection = decision("stretched-tuned,witness");
        assertEquals(List.of("stretched-tuned", "witness"),
                selection.systems().stream().map(SystemChoice::name).toList());
        assertEquals("1000-2000/100", selection.timeouts().get(0).label());

        List<WorldPlan> worlds = Plan.of(selection).worlds();
        assertEquals(List.of("us-eu-ap", "us-eu-ap/witness"),
                worlds.stream().map(world -> world.world().name()).toList());
        assertEquals(List.of("us-east-1", "us-east-1", "eu-west-1", "eu-west-1", "ap-northeast-1"),
                worlds.get(1).world().nodes());
    }

    /** As everywhere, a path in a file is sought beside that file first. */
    @Test
    void anOptionOfOnesOwnNamesASystemBesideIt(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("mine.yaml"), "like: openbao\ntitle: Mine\n");
        Path option = Files.writeString(folder.resolve("here.yaml"), "title: Here\nsystem: mine.yaml\n");

        assertEquals(List.of("here"),
                decision(option.toString()).systems().stream().map(SystemChoice::name).toList());
    }

    @Test
    void aMistakeInAnOptionIsToldWithItsFileAndLine(@TempDir Path folder) throws IOException {
        Path option = Files.writeString(folder.resolve("here.yaml"),
                "title: Here\nsystem: openbao\ntimeouts: 1,000-2,000\n");

        String message = assertThrows(ProfileException.class, () -> decision(option.toString())).getMessage();

        assertTrue(message.startsWith(option + ":3:") && !message.contains("-D"), message);
    }

    @Test
    void systemsThatAreNamedTooStandBesideThem() {
        RunConfig both = new RunProperties(Map.of("options", "stretched", "systems", "etcd")).decision(7);

        assertEquals(List.of("etcd", "stretched"), both.systems().stream().map(SystemChoice::name).toList());
    }

    @Test
    void aFileOfOnesOwnIsTakenAndAWrongOneRefusedWithItsPlace(@TempDir Path folder) throws IOException {
        Path mine = Files.writeString(folder.resolve("mine.yaml"), "title: Mine\nsystem: etcd\nnodes: [2, 2, 3]\n");
        assertEquals(List.of("eu-west-1", "eu-west-1", "ap-northeast-1"),
                Plan.of(decision(mine.toString())).worlds().get(0).world().nodes());

        Files.writeString(mine, "title: Mine\nsystem: etcd\nnodez: [2]\n");
        String refusal = assertThrows(RuntimeException.class, () -> decision(mine.toString())).getMessage();
        assertTrue(refusal.contains("mine.yaml:3:1: nodez: unknown key; did you mean 'nodes'?"), refusal);
        assertTrue(assertThrows(BadChoice.class, () -> decision("witnes")).getMessage().contains("witness"));
    }

    @Test
    void aRegionThatTheWorldDoesNotHaveIsNamedBeforeAnythingStarts(@TempDir Path folder) throws IOException {
        Path mine = Files.writeString(folder.resolve("mine.yaml"), "title: Mine\nsystem: etcd\nnodes: [1, 4]\n");

        String refusal = assertThrows(BadChoice.class, () -> Plan.of(decision(mine.toString()))).getMessage();
        assertTrue(refusal.contains("in region 4, but topology us-eu-ap has no such region"), refusal);
        assertTrue(assertThrows(BadChoice.class, () -> Plan
                .of(new RunProperties(Map.of("systems", "openbao-replica", "regions", "single-zone")).run(7)))
                .getMessage().contains("'postgres' in region 2"));
    }
}
