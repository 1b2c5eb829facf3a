package dev.longhaul.chaos.tool.advice;

import static dev.longhaul.chaos.tool.advice.Diagnosis.MILLI;
import static dev.longhaul.chaos.tool.advice.Diagnosis.SECOND;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.advice.Diagnosis.Longer;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Election;
import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the logs show, and what to do about it. */
final class DiagnosisText {
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm")
            .withZone(ZoneOffset.UTC);
    private static final int MOST_NAMES = 3;
    private static final int MOST_ROWS = 3;

    private final Diagnosis diagnosis;
    private final ProductLogs logs;
    private final List<Statement> statements = new ArrayList<>();

    private DiagnosisText(Diagnosis diagnosis) {
        this.diagnosis = diagnosis;
        logs = diagnosis.logs;
    }

    static List<Statement> of(Diagnosis diagnosis, AdviceRequest request) {
        DiagnosisText text = new DiagnosisText(diagnosis);
        text.addInput(request);
        text.addDoubts();
        text.addAnswer();
        if (diagnosis.spurious() > 0) {
            text.addSettings();
        }
        text.addRemedy();
        text.addTopology();
        return text.statements;
    }

    private void add(Part part, Weight weight, String text, List<String> lines) {
        statements.add(Statement.of(part, text, lines).weighing(weight));
    }

    private void add(Part part, Weight weight, String text) {
        add(part, weight, text, List.of());
    }

    private void addInput(AdviceRequest request) {
        String origin = diagnosis.given.map(own -> own.file().map(ConfigurationFile::name).orElse("--timeouts"))
                .orElse("");
        String source = diagnosis.logged.isEmpty() ? origin : "the logs";
        add(Part.READ, Weight.ESSENTIAL, "Read the logs of " + Words.count(logs.nodes().size(), "node", "nodes") + " ("
                + logs.title() + "): " + Terms.text(diagnosis.current).replace("+", ", ")
                + (source.isEmpty() ? " (assumed)." : " (from " + source + ")."));
        if (source.isEmpty()) {
            add(Part.ASSUMED, Weight.HIGH, "If your timeouts differ, add the configuration file or --timeouts.");
        }
        diagnosis.given.flatMap(CurrentSettings::assumption).filter(any -> diagnosis.logged.isEmpty())
                .ifPresent(text -> add(Part.ASSUMED, Weight.HIGH, text));
        diagnosis.given.filter(own -> !own.usable().equals(diagnosis.current)).ifPresent(own -> add(Part.WARNING,
                Weight.HIGH, origin + " has other timeouts than the logs: " + Terms.text(own.usable()) + "."));
        if (logs.isYearless()) {
            add(Part.ASSUMED, Weight.LOW, "The stamps have no year. Longhaul assumes the 12 months before each file"
                    + " was saved.");
        }
        if (!logs.others().isEmpty()) {
            add(Part.UNUSED, Weight.HIGH, "Not used: the logs of " + Words.list(logs.others())
                    + ". Pass each product's logs in a command of their own.");
        }
        if (!request.options().isEmpty() || request.aggressive()) {
            add(Part.UNUSED, Weight.HIGH, "Not used: the topology and --aggressive, which apply only without logs.");
        }
    }

    private void addDoubts() {
        List<Election> missing = diagnosis.elections.stream().filter(Election::logMissing).toList();
        List<String> names = missing.stream().map(Election::oldLeader).distinct().toList();
        String add = names.isEmpty()
                ? ""
                : "Add the log of " + Words.list(names.stream().limit(MOST_NAMES).toList())
                        + (names.size() > MOST_NAMES ? " (elections.csv names more)" : "") + " to explain "
                        + Words.count(missing.size(), "election", "elections") + ". ";
        // Only etcd's followers log each new leader's term.
        boolean uncounted = logs.members() > logs.nodes().size() || !names.isEmpty() && !"etcd".equals(logs.system());
        if (uncounted || !add.isEmpty()) {
            add(Part.WARNING, Weight.ESSENTIAL,
                    (add + (uncounted ? "The elections that a node without a log won are not counted." : "")).strip());
        }
        if (logs.timeouts().size() > 1) {
            add(Part.WARNING, Weight.HIGH, "The timeouts differ between nodes or over time. The advice starts from the"
                    + " latest ones.");
        }
    }

    private void addAnswer() {
        int count = diagnosis.elections.size();
        add(Part.ANSWER, Weight.ESSENTIAL, (count == 0 ? "No election" : Words.count(count, "election", "elections"))
                + " in " + Numbers.duration(diagnosis.last() - diagnosis.first()) + ", from " + time(diagnosis.first())
                + " to " + time(diagnosis.last()) + ".",
                table(diagnosis.causes().stream().map(cause -> List.of(Numbers.count(diagnosis.findings(cause).size()),
                        cause.key(), Stream.of(cause.meaning(), gaps(diagnosis.findings(cause)))
                                .filter(text -> !text.isEmpty()).collect(Collectors.joining(" for "))))));
        if (count == 0) {
            add(Part.CAVEAT, Weight.ESSENTIAL, "Elections show only at log level info or finer, and for OpenBao and"
                    + " Vault only with Raft storage. Quiet logs do not justify shorter timeouts.");
        }
    }

    static String time(long nanos) {
        return MINUTE.format(Instant.EPOCH.plusNanos(nanos));
    }

    /** The range that contains all these gaps; empty if the logs show none. */
    static String gaps(List<Finding> findings) {
        long low = findings.stream().mapToLong(Finding::shortest).min().orElse(0);
        if (!findings.stream().allMatch(Finding::isBounded)) {
            return low == 0 ? "" : "at least " + Numbers.duration(low);
        }
        String high = Numbers.duration(findings.stream().mapToLong(Finding::longest).max().orElse(0));
        return low == 0
                ? "up to " + high
                : Numbers.duration(low).equals(high) ? high : Numbers.duration(low) + " to " + high;
    }

    private static List<String> table(Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        return all.isEmpty() ? List.of() : TerminalText.table(all, TerminalText.WIDTH - 2).lines().toList();
    }

    private void addSettings() {
        List<Longer> longer = diagnosis.longer;
        if (longer.isEmpty() || diagnosis.disturbances().findAny().isEmpty()) {
            add(Part.ANSWER, Weight.ESSENTIAL, longer.isEmpty()
                    ? "Longhaul advises no longer timeouts than yours."
                    : "The logs do not show that longer timeouts would have prevented any of them.");
            return;
        }
        Longer last = longer.get(longer.size() - 1);
        // The page has all of them.
        int end = Math.min(longer.size(),
                Math.max(MOST_ROWS, diagnosis.advised().map(one -> longer.indexOf(one) + 2).orElse(longer.size())));
        add(Part.ANSWER, Weight.ESSENTIAL, diagnosis.advised()
                .map(one -> one.label() + " would have prevented at least " + Numbers.count(one.prevented())
                        + " of them.")
                .orElse("No setting would certainly have prevented most of them. " + last.label()
                        + " outlasts gaps of up to "
                        + Numbers.duration(diagnosis.harmless(last.values(), Cause.NETWORK)) + "."),
                table(longer.subList(Math.max(0, end - MOST_ROWS), end).stream().map(one -> List.of(one.label(),
                        "prevents " + prevented(one), "adds up to " + Numbers.duration(one.price())
                                + " to a real failover"))));
        add(Part.PRICE, Weight.LOW, "Writes still wait while the leader is out of reach, and no timeout prevents a"
                + " restart.");
    }

    static String prevented(Longer setting) {
        return Numbers.count(setting.prevented())
                + (setting.perhaps() > setting.prevented() ? " to " + Numbers.count(setting.perhaps()) : "");
    }

    private void addRemedy() {
        diagnosis.causes().stream().findFirst().ifPresent(cause -> add(Part.NEXT, Weight.ESSENTIAL,
                "For the commonest cause (" + cause.key() + "), " + remedy(cause)));
        diagnosis.advised().ifPresent(advised -> diagnosis.given.filter(own -> own.file().isPresent())
                .ifPresent(own -> add(Part.NEXT, Weight.LOW, "To lengthen the timeouts, change these lines:",
                        own.changes(advised.values()))));
    }

    private String remedy(Cause cause) {
        return switch (cause) {
            case DISK -> "give the WAL a fast disk of its own, and look for backups or other writers at those times.";
            case PAUSE -> "look for CPU limits, swapping, VM snapshots or live migration on the old leaders' hosts.";
            case NETWORK -> "look for packet loss or saturated links at those times. 'longhaul record' measures them.";
            case DCS -> "set failsafe_mode: true (Patroni 3.0 or later), and check the DCS and the network to it.";
            case FOLLOWER -> switch (logs.system()) {
                case "etcd" -> "start every member with --pre-vote, which is the default from etcd 3.5.";
                case "consul" -> "upgrade to Consul 1.20 or later, and leave raft_prevote_disabled off.";
                default -> "upgrade to OpenBao 2.1 or Vault 1.18 or later, which have pre-vote.";
            };
            case RESTART ->
                "look for out-of-memory kills, crashes and failed liveness probes. Hand over before a stop.";
            case PLANNED -> "check what stops or moves the leader. In a rolling restart, take the leader last.";
            case UNKNOWN -> "pass the logs of all nodes for the same period, or run 'longhaul record' at your sites.";
        };
    }

    private void addTopology() {
        String period = period(diagnosis.last() - diagnosis.first());
        List<String> lines = new ArrayList<>(List.of("observed: {elections: " + diagnosis.spurious() + ", in: " + period
                + ", timeouts: " + Terms.text(diagnosis.current) + ", source: logs}"));
        Map.of(Cause.DISK, "disk_stall", Cause.PAUSE, "pause", Cause.NETWORK, "silence", Cause.DCS, "silence")
                .entrySet().stream().sorted(Map.Entry.comparingByKey()).forEach(kind -> {
                    List<Finding> found = diagnosis.findings(kind.getKey());
                    long least = diagnosis.harmless(diagnosis.current, kind.getKey());
                    long low = found.stream().mapToLong(one -> Math.max(least, one.shortest())).min().orElse(0);
                    long high = found.stream().mapToLong(Finding::longest).reduce(low, Math::max);
                    if (!found.isEmpty()) {
                        lines.add("  - {kind: %s, length: %dms-%dms, count: %d, in: %s, resolution: %dms, source: logs}"
                                .formatted(kind.getValue(), low / MILLI, high / MILLI, found.size(), period,
                                        least / MILLI));
                    }
                });
        if (lines.size() > 1) {
            lines.add(1, "disturbances:");
        }
        add(Part.NEXT, Weight.HIGH, "To forecast or test other settings, add this to your topology:", lines);
        if (diagnosis.disturbances().anyMatch(Finding::isBounded)) {
            add(Part.NEXT, Weight.LOW,
                    "To replay the disturbances, run 'longhaul run replay.yaml' in the page's directory.");
        }
    }

    /** In the largest unit that keeps two digits. */
    private static String period(long nanos) {
        long seconds = Math.max(1, (nanos + SECOND / 2) / SECOND);
        return Stream.of(Map.entry(86_400L, "d"), Map.entry(3600L, "h"), Map.entry(60L, "min"))
                .filter(unit -> seconds >= 10 * unit.getKey()).findFirst()
                .map(unit -> Math.round((double) seconds / unit.getKey()) + unit.getValue()).orElse(seconds + "s");
    }
}
