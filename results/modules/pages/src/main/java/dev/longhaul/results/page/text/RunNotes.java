package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.RoundTrips;
import dev.longhaul.results.figure.RunTotals;
import dev.longhaul.results.figure.run.MachineLoad;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What every page says about a run before its results: its context, and any reason to doubt it. */
public final class RunNotes {
    private RunNotes() {
    }

    /** Returns "136 trials in containers · 2026-12-26". */
    public static String context(Facts facts) {
        long invalid = facts.analysis.trials().stream().filter(trial -> !trial.trial().valid()).count();
        return Words.count(facts.analysis.trials().size(), "trial", "trials") + " " + facts.backend().phrase()
                + (invalid == 0 ? "" : " (" + invalid + " invalid)") + " · " + date(facts.header());
    }

    /** Describes each host of a merged run and names its parts. The keys are "Host 1", "Host 2" and so on. */
    public static Map<String, String> hosts(RunHeader run) {
        Map<String, String> rows = new LinkedHashMap<>();
        MergedParts.byHost(run).forEach((number, parts) -> rows.put("Host " + number,
                host(parts.get(0).machine(), parts.get(0).machine()) + ". Ran " + parts.stream()
                        .map(part -> part.shard().isEmpty() ? part.id() : "shard " + part.shard())
                        .collect(Collectors.joining(", ")) + "."));
        return rows;
    }

    /** Describes a host in one line. */
    public static String host(Map<String, String> host, Map<String, String> backendFacts) {
        String text = Stream.of(host.get(MergedParts.HOST), host.get("os"), host.get("architecture"),
                host.containsKey("cores") ? host.get("cores") + " cores" : null, host.get("memory"),
                EngineFacts.describe(backendFacts).orElse(null), host.get("java")).filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "not recorded" : text;
    }

    /** Returns the day on which the run began, in UTC. */
    public static String date(RunHeader run) {
        try {
            return OffsetDateTime.parse(run.startedAt()).withOffsetSameInstant(ZoneOffset.UTC).toLocalDate().toString();
        } catch (DateTimeParseException notATimestamp) {
            return run.startedAt();
        }
    }

    /** Returns "RTT 70–202 ms", or nothing for a topology without configured links. */
    public static String roundTrips(RunHeader.WorldRecord topology) {
        Sample pairs = RoundTrips.betweenNodes(topology);
        if (pairs.isEmpty()) {
            return "";
        }
        String least = Numbers.milliseconds(pairs.min().orElseThrow());
        String most = Numbers.milliseconds(pairs.longest());
        return "RTT " + (least.equals(most) ? "" : least + "–") + most + " ms";
    }

    /** Adds a banner for a run that did not finish, for harness failures, for skipped trials and for a busy host. */
    public static void addWarnings(Section top, Facts facts) {
        addDoubts(top, facts, TimelineText.warnings(facts));
        addOrigins(top, facts);
    }

    /** Adds a banner if the systems come from runs that differ. */
    private static void addOrigins(Section top, Facts facts) {
        OriginNotes.warning(facts.header())
                .ifPresent(note -> top.warning(facts.header().origins().isEmpty()
                        ? Prose.of(note)
                        : Prose.of(note + " ").figure("See the runs.", OriginNotes.ID)));
    }

    /** Adds the other banners, with only the given warnings about single configurations. */
    public static void addDoubts(Section top, Facts facts, List<String> ofConfigurations) {
        UnfinishedRun.status(facts.header()).ifPresent(note -> top.error(Prose.of(note)));
        if (!facts.isForCommittee()) {
            UnfinishedRun.trials(facts.analysis.run()).forEach(note -> top.warning(Prose.of(note)));
        }
        MergedParts.missing(facts.header()).ifPresent(note -> top.error(Prose.of(note)));
        Shard.of(facts.header()).ifPresent(shard -> top.warning(Prose.of("This run is shard " + shard
                + " of a larger plan. Combine the shards with ").code("longhaul merge").text(".")));
        addStandIns(top, facts);
        addEarlierSettings(top, facts);
        if (!facts.isForCommittee()) {
            addDifferences(top, facts);
            addSetupWarnings(top, setupWarnings(facts));
        }
        SystemNotes.of(facts, RunEvent.Note.Kind.WARNING).forEach(note -> top.warning(Prose.of(note)));
        addHarnessFailures(top, facts);
        if (!UnfinishedRun.hasFinishedTrial(facts) && HarnessNotes.title(facts.header()).isEmpty()) {
            facts.header().cells().stream()
                    .flatMap(cell -> cell.leftOut().stream().filter(left -> cell.trials().containsKey(left.kind())))
                    .map(RunHeader.LeftOut::why).distinct()
                    .forEach(why -> top.warning(Prose.of("Longhaul skipped trials: " + why + ".")));
        }
        ofConfigurations.forEach(note -> top.warning(Prose.of(note)));
        addHostLoad(top, facts);
    }

    private static void addHostLoad(Section top, Facts facts) {
        MachineLoad host = facts.analysis.figures().machine();
        if (host.busy()) {
            top.warning(busyHost(facts, host));
        }
        long starved = new RunTotals(facts.analysis.figures()).starvedTrials();
        if (starved > 0 && !host.busy()) {
            boolean remote = EngineFacts.isRemote(facts.header().backendFacts());
            top.warning(new Prose()
                    .strong(remote
                            ? "The container engine or the host was overloaded."
                            : "Other programs saturated the host’s CPUs.")
                    .text(" Longhaul discarded ").figure(Words.count(starved, "trial", "trials"), "invalid")
                    .text(" for this reason. Repeat the run on an idle host"
                            + (remote ? ", or give the engine more cores." : ".")));
        }
        String load = facts.header().machine().get(RunHeader.BUSY_AT_START);
        // Trials of products do not probe their links, so nothing else shows that other programs slowed them.
        boolean alreadySaid = (starved > 0 || host.busy()) && facts.header().origins().isEmpty();
        if (load != null && !alreadySaid && facts.products()) {
            List<String> affected = facts.header().origins().stream()
                    .filter(origin -> origin.run().machine().containsKey(RunHeader.BUSY_AT_START))
                    .flatMap(origin -> origin.view(facts.header()).cells().stream())
                    .map(planned -> facts.name(planned.cell())).distinct().toList();
            top.warning(new Prose().strong("The host was busy when the run"
                    + (affected.isEmpty() ? "" : " of " + Words.list(affected)) + " started:").text(" " + load
                            + ". The products may look slower than they are. Repeat the run on an idle host."));
        }
    }

    private static Prose busyHost(Facts facts, MachineLoad host) {
        Prose text = new Prose().strong("The host was busy.").text(" ").add(symptoms(host));
        String advice = " The affected figures are excluded. Repeat the run on an idle host";
        return facts.isForCommittee()
                ? text.text(advice + ".")
                : text.text(advice + ", or simulate it with ").code("-Dcluster=simulated").text(".");
    }

    /** Warns of what ran in place of a product, or of packet links. */
    private static void addStandIns(Section top, Facts facts) {
        RunHeader run = facts.header();
        if (!facts.isForCommittee()) {
            ImitatedTimers.addTo(top, run);
            LinkNotes.warning(run).ifPresent(note -> top.warning(Prose.of(note)));
            return;
        }
        ImitatedTimers.meaning(run).ifPresent(note -> top.warning(Prose.of(note)));
        if (LinkNotes.warning(run).isPresent()) {
            String links = LinkNotes.fallback(run).isPresent()
                    ? "This run uses the embedded proxy, because packet links are unavailable. "
                    : "This run sets sysctls, but uses a proxy. ";
            top.warning(Prose.of(links + LinkNotes.PROXY_EFFECTS));
        }
    }

    /** A failure that a retry overcame changes no decision. */
    private static void addHarnessFailures(Section top, Facts facts) {
        List<HarnessFailure> shown = new ArrayList<>(facts.header().harnessFailures());
        if (facts.isForCommittee()) {
            shown.removeIf(HarnessFailure::retried);
        }
        HarnessNotes.details(facts.header().withHarnessFailures(shown)).forEach(note -> top.warning(Prose.of(note)));
    }

    /** Returns the warnings about the setup, other than the differences from a user's configuration file. */
    public static List<String> setupWarnings(Facts facts) {
        return SystemNotes.notes(facts, RunEvent.Note.Kind.INPUT).map(RunEvent.Note::text).distinct()
                .filter(text -> !text.startsWith(RunEvent.Note.DIFFERENCE)).toList();
    }

    /** Lists how the test differs from a user's configuration file. */
    public static void addDifferences(Section section, Facts facts) {
        List<Prose> differences = SystemNotes.notes(facts, RunEvent.Note.Kind.INPUT).map(RunEvent.Note::text).distinct()
                .filter(text -> text.startsWith(RunEvent.Note.DIFFERENCE))
                .map(text -> Prose.of(text.substring(RunEvent.Note.DIFFERENCE.length()))).toList();
        if (!differences.isEmpty()) {
            section.warning(new Prose().strong(RunEvent.Note.DIFFERENCE.strip())).list(differences);
        }
    }

    private static void addSetupWarnings(Section top, List<String> warnings) {
        if (warnings.size() == 1) {
            top.warning(new Prose().strong("Warning:").text(" " + warnings.get(0)));
        } else if (!warnings.isEmpty()) {
            top.warning(new Prose().strong("This run has " + warnings.size() + " warnings about its setup."));
            top.details("input-warnings", "Warnings about the setup").list(warnings.stream().map(Prose::of).toList());
        }
    }

    private static void addEarlierSettings(Section top, Facts facts) {
        RunHeader run = facts.header();
        Map<Boolean, List<Cell>> former = run.cells().stream().map(RunHeader.PlannedCell::cell)
                .collect(Collectors.partitioningBy(cell -> EarlierVariant.isFormerCandidate(cell.system())));
        former.get(true).stream().map(new ChoiceNames(run)::of).distinct()
                .reduce((first, second) -> first + "; " + second)
                .ifPresent(names -> top.warning(new Prose().strong("The study has changed since these ran:")
                        .text(" " + names + ". They are shown separately, and are not recommended.")));
        if (facts.isForCommittee()) {
            if (former.get(false).stream().anyMatch(cell -> !cell.earlierSettings().isEmpty())) {
                top.warning(Prose.of("Earlier trials had other settings, so they are shown separately."));
            }
            return;
        }
        former.get(false).stream().map(Cell::earlierSettings).filter(text -> !text.isEmpty()).distinct()
                .reduce((first, second) -> first + "; " + second)
                .ifPresent(settings -> top.warning(new Prose().strong("Earlier trials had other settings:").text(" "
                        + settings + ". These settings change the figures, so those trials are shown separately.")));
    }

    private static Prose symptoms(MachineLoad host) {
        if (host.late() == 0) {
            return Prose.of("Longhaul skipped some planned trials.");
        }
        return Prose.of("Link latency was up to " + Numbers.duration(host.worst()) + " above target in ")
                .figure(Numbers.count(host.late()) + " of " + Words.count(host.trials(), "trial", "trials"),
                        "calibration")
                .text(host.leftOut() ? ", and Longhaul skipped other trials." : ".");
    }
}
