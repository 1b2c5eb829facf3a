package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Map;

/** What the header of a run will say, as far as that is known without a backend. Unknown texts are empty. */
final class PlannedHeader {
    private PlannedHeader() {
    }

    /** @param systems the records of the run's systems; empty if no backend is open */
    static RunHeader of(RunConfig config, List<SystemRecord> systems) {
        Plan plan = Plan.of(config);
        List<WorldRecord> worlds = plan.worlds().stream().map(one -> WorldRecords.of(one.world())).toList();
        List<PlannedCell> cells = plan.cells().stream()
                .map(one -> new PlannedCell(one.cell(), one.trials(), List.of())).toList();
        return new RunHeader(RunHeader.FORMAT, "", "", config.command(), config.seed(), "", "", Map.of(), worlds,
                systems.isEmpty() ? records(config) : systems, cells,
                config.objectives(), Map.of(), Map.of(), "running", -1, 0, 0, List.of(), List.of(),
                BackendDescription.implied("", Map.of()), config.settings(), RunInputs.digests(config, plan));
    }

    private static List<SystemRecord> records(RunConfig config) {
        return config.systems().stream()
                .map(system -> record(system).withCompanions(system.companions(config.worlds()))).toList();
    }

    private static SystemRecord record(SystemChoice system) {
        if (system.running().isEmpty()) {
            return new SystemRecord(system.name(), "", "", "", "", "", SystemChoice.OWN_SHIPPED, false,
                    FollowerTimer.RESET);
        }
        SystemDescriptor product = system.running().get().descriptor();
        SystemRecord record = new SystemRecord(product.name(), product.title(), product.version(), "", "", "",
                product.timing().orElseThrow().shipped(), false, FollowerTimer.RESET)
                .withSysctls("", product.sysctls()).withRouting(product.routing(), product.clients(0));
        return system.fill().map(record::withFill).orElse(record);
    }
}
