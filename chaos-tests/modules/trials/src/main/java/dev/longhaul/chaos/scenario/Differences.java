package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.system.NodeTiming;
import dev.longhaul.chaos.tuning.OtherSettings;
import dev.longhaul.chaos.tuning.TuningReading;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/** Compares what the user asked for with the systems that a run starts. */
@API(status = API.Status.INTERNAL)
public final class Differences {
    private Differences() {
    }

    /** Returns a sentence for each difference that can affect availability or safety. */
    public static List<String> of(RunConfig run, Optional<ConfigurationFile> file) {
        Set<String> all = new LinkedHashSet<>();
        run.values().dropped.forEach(name -> all.add("-D" + name + " has no effect on this run."));
        for (SystemChoice system : run.systems()) {
            if (system.running().isPresent() && !run.protection().equals("all")) {
                all.add("The protection setting '" + run.protection() + "' does not apply to " + system.name()
                        + ", which keeps its own election rules.");
            }
            file.ifPresent(given -> all.addAll(of(given.reading(), system, run)));
        }
        file.map(ConfigurationFile::reading).ifPresent(reading -> {
            reading.assumption().ifPresent(all::add);
            all.addAll(reading.conflicts());
            all.addAll(reading.untested());
        });
        return List.copyOf(all);
    }

    /** Returns a system's other settings; empty if it is not the file's product. */
    public static Optional<OtherSettings> tested(TuningReading file, SystemChoice system) {
        return system.described().flatMap(product -> NodeTiming.others(product.descriptor(), file.tuning()));
    }

    private static List<String> of(TuningReading file, SystemChoice system, RunConfig run) {
        Optional<OtherSettings> tested = tested(file, system);
        if (tested.isEmpty()) {
            return List.of(system.name() + " takes no setting from your file.");
        }
        List<String> all = new ArrayList<>(system.timersOnly()
                ? file.others().unsimulated()
                : file.others().differences(tested.get(), system.name()));
        if (system.running().filter(product -> !product.name().equals(file.system())).isPresent()) {
            all.add("Your file is closest to " + file.system() + ", but the run tests " + system.name() + ".");
        }
        file.others().members().ifPresent(members -> run.worlds().stream().map(system::place)
                .filter(topology -> topology.nodes().size() != members)
                .forEach(topology -> all.add("The cluster size is " + members + " in your file, but "
                        + topology.nodes().size() + " in " + topology.name() + ". To change it, list one site for"
                        + " each node in --sites.")));
        return all;
    }
}
