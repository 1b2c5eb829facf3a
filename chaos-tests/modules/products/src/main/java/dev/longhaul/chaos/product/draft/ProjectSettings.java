package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningReading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the timing settings of the product in a Compose project, from the services that a draft would test. */
public final class ProjectSettings {
    private ProjectSettings() {
    }

    /**
     * Returns the settings of the service under test, or else of the first cluster that has any.
     *
     * @param files the project's Compose files
     */
    public static ConfigurationFile read(List<Path> files, ComposeProject project) {
        Layout layout = new Layout(new ComposeModel(project), List.of(), Map.of());
        List<Group> tuned = layout.groups().stream().filter(ProjectSettings::isTuned)
                .sorted(Comparator.comparing(group -> !group.equals(Subject.of(layout).product()))).toList();
        if (tuned.isEmpty()) {
            throw ConfigurationFile.unknown(files.get(0));
        }
        Group group = tuned.get(0);
        Tuning tuning = Failover.tuning(group).orElseThrow();
        List<TuningReading> readings = group.services().stream().map(one -> TuningReading.ofService(tuning,
                sources(files, one), one.workload().image().names(), group.services().size())).toList();
        // The node with the shortest timeouts starts the elections.
        TuningReading shortest = readings.stream()
                .min(Comparator.comparingLong(one -> tuning.failoverSeconds(one.values()))).orElseThrow();
        List<String> remarks = new ArrayList<>();
        if (readings.stream().anyMatch(one -> !one.values().equals(shortest.values()))) {
            remarks.add("The services " + group + " have different timeouts. Longhaul uses the shortest, those of "
                    + group.services().get(readings.indexOf(shortest)).label() + ".");
        }
        tuned.stream().skip(1).forEach(other -> remarks.add("The project also runs " + other.title()
                + ". To check that part, pass its own configuration."));
        return ConfigurationFile.ofProject(files, shortest, remarks,
                new LockFinder(layout, group, shortest.others()).find());
    }

    /** PostgreSQL has the recipe of Patroni, whether or not Patroni runs it. */
    private static boolean isTuned(Group group) {
        return Failover.tuning(group).filter(tuning -> tuning.recognizes(group.first().configuration().sources())
                || group.first().workload().image().names().stream().anyMatch(tuning::isImage)).isPresent();
    }

    private static List<Source> sources(List<Path> files, Evidence service) {
        // Compose does not say which of several files a merged value comes from.
        String place = (files.size() == 1 ? files.get(0) + ", " : "") + "service " + service.set();
        return Stream.concat(service.configuration().fileSources().stream(), service.configuration().inlineSources()
                .stream().map(source -> source.at(place))).toList();
    }
}
