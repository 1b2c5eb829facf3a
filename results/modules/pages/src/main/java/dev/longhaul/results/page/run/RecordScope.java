package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.SiteLink;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.Subject;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Builds;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The parts of a test record that say what was tested, when, and with which kind of evidence. */
record RecordScope(Facts facts, RecordInputs inputs) {
    private static final String NOT_RECORDED = "not recorded";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'");

    Map<String, String> identity() {
        RunHeader run = facts.header();
        long invalid = facts.analysis.trials().stream().filter(trial -> !trial.trial().valid()).count();
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("Run", run.id());
        // An interrupted run has its author only in its settings.
        rows.put("Author", inputs.author().isEmpty() ? run.settings().getOrDefault("author", "") : inputs.author());
        rows.put("Started", time(run.startedAt(), 0));
        rows.put("Ended", ended(run));
        rows.put("Includes earlier runs", run.earlierRuns().stream().filter(earlier -> earlier.shard().isEmpty())
                .map(earlier -> started(earlier.id(), earlier.startedAt())).collect(Collectors.joining("; ")));
        rows.put("Baseline", inputs.baseline().map(before -> started(before.run(), before.startedAt())).orElse(""));
        rows.put("Kind of evidence", Words.sentence(Origin.all(run).stream().map(one -> Subject.evidence(one.view(run)))
                .distinct().collect(Collectors.joining("; "))));
        rows.put("Trials", Numbers.count(facts.analysis.trials().size())
                + (invalid == 0 ? "" : ", of which " + invalid + " invalid"));
        rows.put("Longhaul version", Builds.version(run));
        if (run.origins().isEmpty()) {
            Map<String, String> hosts = RunNotes.hosts(run);
            rows.put("Test host", hosts.isEmpty() ? RunNotes.host(run.machine(), run.backendFacts()) : "");
            rows.putAll(hosts);
        }
        rows.values().removeIf(String::isEmpty);
        return rows;
    }

    private static String started(String id, String at) {
        return id + ", started " + time(at, 0);
    }

    /** The run's own clock is no wall clock in a simulation, and includes the earlier runs after {@code -Dadd}. */
    private String ended(RunHeader run) {
        if (!inputs.endedAt().isEmpty()) {
            return time(inputs.endedAt(), 0);
        }
        return run.wall() == 0 || facts.backend().simulated() || !run.earlierRuns().isEmpty()
                ? NOT_RECORDED
                : "about " + time(run.startedAt(), run.wall());
    }

    private static String time(String iso, long later) {
        try {
            return TIME.format(OffsetDateTime.parse(iso).plusNanos(later).withOffsetSameInstant(ZoneOffset.UTC));
        } catch (DateTimeParseException notATimestamp) {
            return iso;
        }
    }

    private static boolean hasImageId(SystemRecord system) {
        return system.images().stream().anyMatch(image -> !image.id().isEmpty());
    }

    void tested(Section section) {
        RunHeader run = facts.header();
        Grid systems = Grid.plain("System", "Version", "Images", "Configuration").styled("systems");
        run.systems().forEach(system -> systems.row(system(system)));
        section.grid(systems);
        if (run.systems().stream().anyMatch(RecordScope::hasImageId)) {
            section.note("Each image’s ID is in parentheses, shortened as in “docker images”. "
                    + "The following software emulated the network: " + run.systems().stream()
                            .map(SystemRecord::links).filter(links -> !links.isEmpty()).distinct()
                            .collect(Collectors.joining("; "))
                    + ".");
        }
        Grid digests = Grid.plain("Image", "Image ID and registry digest");
        List<String> keys = run.versions().keySet().stream().filter(key -> key.startsWith(RunHeader.IMAGE_PREFIX))
                .sorted().toList();
        for (String key : keys) {
            String image = key.substring(RunHeader.IMAGE_PREFIX.length());
            digests.row(List.of(Value.of(image), Value.of(run.versions().get(key))
                    .note("Digest: " + run.versions().getOrDefault(RunHeader.DIGEST_PREFIX + image, NOT_RECORDED))));
        }
        if (!keys.isEmpty()) {
            section.grid(digests);
        }
        Grid worlds = Grid.plain("Topology", "Nodes", "Clients", "Configured RTT and packet loss").styled("topologies");
        run.worlds().forEach(world -> worlds.row(topology(world)));
        section.grid(worlds);
        OriginNotes.addTable(section, facts);
        for (RunHeader own : Origin.latestOfEach(run)) {
            section.text(new Prose().strong("Settings" + (own == run ? "" : " of run " + own.id()) + ": ")
                    .text(own.settings().isEmpty() ? NOT_RECORDED : pairs(own.settings())));
        }
        section.text(new Prose().strong("Command:"))
                .code(Origin.all(run).stream().map(origin -> CommandText.shown(origin.run().command()))
                        .map(command -> run.earlierRuns().isEmpty() ? command : Shard.removeFrom(command)).distinct()
                        .collect(Collectors.joining("\n")));
    }

    private static String pairs(Map<String, String> values) {
        return new TreeMap<>(values).entrySet().stream().filter(pair -> !pair.getKey().equals("author"))
                .map(pair -> pair.getKey() + "=" + pair.getValue()).collect(Collectors.joining("; "));
    }

    private List<Value> system(SystemRecord system) {
        RunHeader run = facts.header();
        boolean existing = Origin.latest(run, List.of(system.name())).orElse(run).backendDescription()
                .existingCluster();
        Value name = existing
                ? Value.of(system.title())
                : Value.of(new ChoiceNames(run).of(system)).note(system.title());
        Value images = Value.of(system.image().isEmpty()
                ? NOT_RECORDED
                : system.images().stream().map(ImageRecord::text).collect(Collectors.joining("\n")))
                .note(system.image().isEmpty() || hasImageId(system) ? "" : "ID not recorded");
        Value configuration;
        if (existing || !system.services().isEmpty()) {
            configuration = Value.of(existing ? "As configured in the cluster" : "As in its deployment files")
                    .note(String.join(", ", system.services()));
        } else if (system.leaderless()) {
            configuration = Value.of("Leaderless");
        } else {
            configuration = Value.of("Election timeout " + run.cells().stream().map(RunHeader.PlannedCell::cell)
                    .filter(cell -> cell.system().equals(system.name()))
                    .map(cell -> cell.timeouts().text()
                            + (cell.timeouts().equals(system.shipped()) ? " (default)" : ""))
                    .distinct().collect(Collectors.joining("; ")));
            new TreeMap<>(system.settings()).values().forEach(configuration::note);
        }
        system.productSettings().values().stream().flatMap(List::stream).filter(setting -> !setting.isDefault())
                .filter(setting -> setting.source() != SystemRecord.Setting.Source.TIMEOUTS).map(RecordScope::text)
                .distinct().forEach(configuration::note);
        system.routing().ifPresent(routing -> configuration.note(routing.description()));
        if (system.takesDetours()) {
            configuration.note("While that fails, they try every node and allow forwarding");
        }
        boolean triesEveryNode = facts.featured().stream().filter(one -> one.cell().system().equals(system.name()))
                .flatMap(one -> one.targets().covered().cuts().stream()).anyMatch(LinkCut::triesEveryNode);
        if (triesEveryNode) {
            configuration.note("While a link is cut, the probes try every node and allow forwarding");
        }
        system.fill().ifPresent(fill -> configuration.note("Data: " + Numbers.count(fill.keys()) + " keys of "
                + Numbers.bytes(fill.valueBytes())).note(fill.settings()));
        return List.of(name,
                Value.of(system.version().isEmpty() ? NOT_RECORDED : system.version()).note(system.licence()), images,
                configuration.note(pairs(system.sysctls())));
    }

    private List<Value> topology(WorldRecord world) {
        List<String> pairs = SiteLink.of(facts.header(), world).stream().map(RecordScope::link).toList();
        String nodes = world.nodesWithRoles().stream()
                .collect(Collectors.groupingBy(site -> site, LinkedHashMap::new, Collectors.counting())).entrySet()
                .stream().map(site -> site.getValue() + " in " + site.getKey()).collect(Collectors.joining("\n"));
        return List.of(Value.of(new ChoiceNames(facts.header()).layout(world.name())).note(world.title()),
                Value.of(nodes),
                Value.of(String.join("\n", world.clients())),
                Value.of(pairs.isEmpty() ? "–" : String.join("\n", pairs)));
    }

    private static String link(SiteLink link) {
        String sites = link.from() + " to " + link.to() + ": ";
        if (!link.isRecorded()) {
            return sites + NOT_RECORDED;
        }
        return sites + Numbers.duration(link.rtt()) + ", "
                + (link.roundTripLoss() == 0
                        ? "no loss"
                        : Numbers.significant(100 * link.roundTripLoss()) + "% loss per round trip");
    }

    void evidence(Section section) {
        Map<String, RunHeader> kinds = new LinkedHashMap<>();
        Origin.latestOfEach(facts.header()).forEach(run -> kinds.put(Subject.evidence(run), run));
        kinds.values().forEach(run -> evidence(section, run));
    }

    private static void evidence(Section section, RunHeader run) {
        List<String> limits = new ArrayList<>();
        limits.add(switch (run.backendDescription().kind()) {
            case EMULATED -> (RunNotes.hosts(run).size() > 1 ? "Each cluster’s" : "The")
                    + " nodes shared one host. The results do not show how production hardware, load, DNS "
                    + "or load balancers behave.";
            case SIMULATED -> "No real process, disk or network took part. The results describe a model of the "
                    + "built-in node, and no product.";
            case EXISTING -> "All clients ran on the test host. The results do not show what clients elsewhere see.";
        });
        if (LinkKind.of(run).filter(kind -> kind != LinkKind.PACKETS && kind != LinkKind.NONE).isPresent()) {
            limits.add(LinkNotes.PROXY_EFFECTS);
        }
        limits.addAll(run.backendDescription().limitations());
        limits.add("The results cover only the faults and the load of these trials. They do not cover attacks, data "
                + "corruption or operator errors.");
        section.text(new Prose().strong(Words.sentence(Subject.evidence(run)) + ".")
                .text(" The trials ran " + run.backendDescription().phrase() + ". " + run.backendDescription().setup()
                        + " This evidence has the following limits:"))
                .list(limits.stream().map(Prose::of).toList());
    }

    private static String text(SystemRecord.Setting setting) {
        String usual = setting.vendorDefault().isEmpty() ? "" : " (default: " + setting.vendorDefault() + ")";
        return setting.key() + " = " + setting.value() + usual
                + (setting.reason().isEmpty() ? "" : ". " + setting.reason());
    }
}
