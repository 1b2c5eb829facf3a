package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.SiteLinks;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the two sites of a step: {@code between: [dc1, dc2]}, or {@code from: dc1, to: dc2}. */
final class StepSites {
    static final String BETWEEN = "between";
    static final String FROM = "from";
    static final String TO = "to";
    static final List<String> KEYS = List.of(BETWEEN, FROM, TO);

    private StepSites() {
    }

    /** Returns the sites, or nothing if the step has none of the keys. */
    static Optional<Target> read(Fields step) {
        List<String> given = KEYS.stream().filter(step::has).toList();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        if (step.has(ScheduleReader.TARGET) || step.has(BETWEEN) && given.size() > 1) {
            throw step.error(given.get(0), "the step selects its links twice. Keep only one of 'target', 'between',"
                    + " or 'from' with 'to'.");
        }
        if (!step.has(BETWEEN)) {
            return Optional.of(Target.oneWay(step.text(FROM), step.text(TO)));
        }
        if (!(step.value(BETWEEN) instanceof Yaml.Sequence list) || list.items().size() != 2) {
            throw step.error(BETWEEN, "expected two sites, such as [dc1, dc2]. Use one step for each pair of sites.");
        }
        List<String> sites = step.texts(BETWEEN, 2, 2);
        return Optional.of(Target.between(sites.get(0), sites.get(1)));
    }

    /** Refuses a fault between two sites that cannot run in all of the topologies. */
    static void check(Fields step, Fault fault, List<World> worlds) {
        if (fault.target() instanceof Target.Between sites) {
            Optional<String> refusal = SiteLinks.refusal(fault, sites)
                    .or(() -> worlds.stream().flatMap(world -> SiteLinks.refusal(world, sites).stream()).findFirst());
            if (refusal.isPresent()) {
                throw step.error(KEYS.stream().filter(step::has).findFirst().orElse(ScheduleReader.TARGET),
                        refusal.get());
            }
        }
    }

    static void write(Target.Between sites, Map<String, String> fields) {
        if (sites.oneWay()) {
            fields.put(FROM, quoted(sites.first()));
            fields.put(TO, quoted(sites.second()));
        } else {
            fields.put(BETWEEN, "[" + quoted(sites.first()) + ", " + quoted(sites.second()) + "]");
        }
    }

    private static String quoted(String site) {
        return "'" + site.replace("'", "''") + "'";
    }
}
