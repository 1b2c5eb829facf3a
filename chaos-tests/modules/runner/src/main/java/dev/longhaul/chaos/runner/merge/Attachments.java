package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.StoredStudy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What users attached to some runs: an author, a baseline and documented products. The latest of each applies. */
public final class Attachments {
    private final Map<String, Documented> documented = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private RecordInputs inputs = RecordInputs.NONE;
    private Optional<StoredStudy> study = Optional.empty();

    /** @param parts oldest first */
    public Attachments(List<EarlierTrials> parts) throws IOException {
        for (EarlierTrials part : parts) {
            String run = part.header().id();
            for (Documented product : Documented.read(part.directory())) {
                documented.put(product.name(), latest("the documented figures of " + product.name(), run,
                        Optional.ofNullable(documented.get(product.name())), Optional.of(product)).orElseThrow());
            }
            StoredStudy.read(part.directory()).ifPresent(later -> study = Optional.of(later));
            RecordInputs own = RecordInputs.read(part.directory());
            String ended = Collections.max(List.of(inputs.endedAt(), own.endedAt()));
            inputs = new RecordInputs("", ended, List.of()).with(latest("the author", run, author(inputs), author(own)),
                    latest("the baseline", run, inputs.baseline(), own.baseline()));
        }
    }

    private static Optional<String> author(RecordInputs inputs) {
        return Optional.of(inputs.author()).filter(name -> !name.isEmpty());
    }

    private <T> Optional<T> latest(String what, String run, Optional<T> before, Optional<T> now) {
        if (before.isPresent() && now.isPresent() && !before.equals(now)) {
            notes.add("the runs differ in " + what + ". The value of run " + run + " replaces the earlier one.");
        }
        return now.or(() -> before);
    }

    /** Says which value was used wherever the runs differ. */
    public List<String> notes() {
        return notes;
    }

    /** Names what a run with {@code -Dadd} does not take over. It needs an author and a baseline of its own. */
    List<String> droppedBy(RunConfig later) {
        List<String> dropped = new ArrayList<>();
        if (later.find(Settings.AUTHOR).isEmpty()) {
            author(inputs).ifPresent(name -> dropped.add("the author " + name + " (-Dauthor)"));
        }
        if (later.find(Settings.BASELINE).isEmpty()) {
            inputs.baseline().ifPresent(before -> dropped.add("the baseline " + before.run() + " (-Dbaseline)"));
        }
        later.find(Settings.DOCUMENTED).ifPresent(rows -> documented.keySet().stream()
                .filter(name -> rows.stream().noneMatch(row -> row.name().equals(name)))
                .forEach(name -> dropped.add("the documented product " + name + " (-Ddocumented)")));
        return dropped;
    }

    /** @param baseline replaces that of the runs */
    public void writeTo(Path directory, Optional<FindingList.Baseline> baseline) throws IOException {
        inputs.with(Optional.empty(), baseline).write(directory);
        if (study.isPresent()) {
            study.get().write(directory);
        }
        if (!documented.isEmpty()) {
            Documented.write(directory, List.copyOf(documented.values()));
        }
    }
}
