package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.section.StoredStudy.Source;
import dev.longhaul.results.record.Timeouts;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Turns a run's study into what the run directory keeps of it. */
public final class StudyRecords {
    private StudyRecords() {
    }

    /** Returns nothing without a study, or if a property has replaced its topology by several. */
    public static Optional<StoredStudy> of(RunConfig run) {
        if (run.find(Settings.STUDY).isEmpty() || run.worlds().size() != 1) {
            return Optional.empty();
        }
        Study study = Study.read(run.get(Settings.STUDY));
        Map<String, Source> systems = new LinkedHashMap<>();
        for (SystemChoice system : run.systems()) {
            if (!system.isBuiltIn() && system.fill().isEmpty() && system.timeouts().size() == 1) {
                systems.put(system.name(), source(system));
            }
        }
        return Optional.of(new StoredStudy(TopologyKeys.of(run.worlds().getFirst()), study.rates(),
                study.load().map(StatedLoad::objective).orElse(0L), study.budget(), systems));
    }

    private static Source source(SystemChoice system) {
        SystemDescriptor descriptor = system.described().orElseThrow().descriptor();
        Timing timing = descriptor.timing().orElseThrow();
        Timeouts chosen = system.timeouts().getFirst();
        boolean needsTimeouts = !chosen.equals(timing.usual()) && timing.settings().isEmpty();
        String timeouts = needsTimeouts ? chosen.label() : "";
        Path file = Path.of(descriptor.file());
        String name = ProjectFiles.stem(file);
        boolean shipped = SystemFiles.names().contains(name) && SystemFiles.load(name).file().equals(descriptor.file());
        return new Source(shipped ? name : file.toAbsolutePath().normalize().toString(), shipped, timeouts);
    }
}
