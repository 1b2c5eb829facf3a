package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.advice.Diagnosis.Longer;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.chaos.tool.diagnosis.Bounds;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Fact;
import dev.longhaul.chaos.tool.diagnosis.History;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    /** The answers come first, before the input. */
    static List<Statement> of(Diagnosis diagnosis, AdviceRequest request) {
        DiagnosisText text = new DiagnosisText(diagnosis);
        text.addInput(request);
        text.addResult();
        text.addDoubts();
        if (!diagnosis.periods.isEmpty()) {
            text.addSetup();
            text.addFacts();
            text.addRemedy();
        }
        if (diagnosis.spurious() > 0 && !text.logs.usesLock()) {
            text.addSettings();
        }
        text.addTopology();
        return text.statements.stream()
                .sorted(Comparator.comparing((Statement one) -> one.part() != Part.ANSWER)
                        .thenComparing(Statement.ORDER))
                .toList();
    }

    private void add(Part part, Weight weight, String text, List<String> lines) {
        statements.add(Statement.of(part, text, lines).weighing(weight));
    }

    private void add(Part part, Weight weight, String text) {
        add(part, weight, text, List.of());
    }

    private void addInput(AdviceRequest request) {
        String read = "Read the logs of " + Words.count(logs.nodes().size(), "node", "nodes") + " (" + logs.title()
                + ")";
        if (logs.usesLock()) {
            add(Part.READ, Weight.ESSENTIAL, read + ". They show a lock in the storage and no Raft, so no multiplier"
                    + " applies.");
        } else {
            addTimeouts(read);
        }
        if (!logs.skipped().isEmpty()) {
            add(Part.UNUSED, Weight.ESSENTIAL, "Skipped " + names(logs.skipped().stream().map(Path::toString).toList())
                    + ": no line of a known product. Decompress any format other than gzip.");
        }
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

    private void addTimeouts(String read) {
        String origin = diagnosis.given.map(own -> own.file().map(ConfigurationFile::name).orElse("--timeouts"))
                .orElse("");
        String source = diagnosis.logged.isEmpty() ? origin : "the logs";
        add(Part.READ, Weight.ESSENTIAL, read + ": " + Terms.text(diagnosis.current).replace("+", ", ")
                + (source.isEmpty() ? " (assumed)." : " (from " + source + ")."));
        if (source.isEmpty()) {
            add(Part.ASSUMED, Weight.HIGH, "If your timeouts differ, add the configuration file or --timeouts.");
        }
        if (diagnosis.logged.isEmpty()) {
            diagnosis.given.flatMap(CurrentSettings::assumption)
                    .ifPresent(text -> add(Part.ASSUMED, Weight.HIGH, text));
        }
        diagnosis.given.filter(own -> !own.usable().equals(diagnosis.current)).ifPresent(own -> add(Part.WARNING,
                Weight.HIGH, origin + " has other timeouts than the logs: " + Terms.text(own.usable()) + "."));
        if (logs.timeouts().size() > 1) {
            add(Part.WARNING, Weight.HIGH, "The timeouts differ between nodes or over time. The advice starts from the"
                    + " latest ones.");
        }
    }

    private static String names(List<String> names) {
        if (names.size() <= MOST_NAMES) {
            return Words.list(names);
        }
        return String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
    }

    private void addDoubts() {
        String incomplete = switch (diagnosis.coverage.limit()) {
            case NONE -> "";
            case UNEVEN -> "The logs do not show every node for the whole time, so periods may be missing.";
            case MISSING -> "The logs do not show every election, so periods may be missing.";
            case LEVEL -> "The logs have no line of level info, so they show some losses of a leader, but no win.";
            case UNREAD ->
                "Some lines mention an election in a form that Longhaul cannot read. They were changed,"
                        + " or are of a very old version.";
        };
        String doubt = (incomplete + " " + request()).strip();
        if (!doubt.isEmpty()) {
            add(Part.WARNING, Weight.ESSENTIAL, doubt);
        }
        if (!logs.holes().isEmpty()) {
            add(Part.WARNING, Weight.ESSENTIAL, "Skipped NUL bytes at "
                    + names(logs.holes().stream().map(hole -> hole.file() + ":" + hole.line()).toList())
                    + ". Lines may be missing there.");
        }
    }

    /** Every leader needs a moment before it serves, which is worth a sentence only if it is much of the outage. */
    private void addSetup() {
        long setup = diagnosis.setup();
        if (setup >= Diagnosis.SECOND && 4 * setup >= diagnosis.total().shortest()) {
            add(Part.REASON, Weight.ESSENTIAL, "Of that time, " + Numbers.duration(setup) + " passed after the win,"
                    + " while the new leader did not serve yet. No timeout shortens that.");
        }
    }

    private void addFacts() {
        List<Period> unknown = diagnosis.periods.stream().filter(period -> !period.cause().isKnown()).toList();
        List<Fact> facts = unknown.isEmpty() ? List.of() : diagnosis.facts(unknown.getLast());
        if (facts.isEmpty()) {
            return;
        }
        // Where most periods have a cause, its remedy matters more.
        Weight weight = 2 * unknown.size() >= diagnosis.periods.size() ? Weight.HIGH : Weight.LOW;
        add(Part.REASON, weight, "The last period without a cause began at " + time(unknown.getLast().start())
                + ". The nearest facts: " + FactText.of(facts) + ".");
    }

    /** Asks only for logs that are known to be missing. */
    private String request() {
        long count = diagnosis.periods.stream().filter(period -> !period.missing().isEmpty()).count();
        if (count > 0) {
            return "To explain " + Words.count(count, "period", "periods") + ", add the log of "
                    + names(diagnosis.missing()) + " for that time.";
        }
        if (diagnosis.isComplete()) {
            return "";
        }
        if (!logs.absent().isEmpty()) {
            return "Add the log of " + names(logs.absent()) + ".";
        }
        if (!logs.terse().isEmpty()) {
            return "Set the level info on " + names(logs.terse()) + ".";
        }
        return logs.nodes().size() == 1 ? "Only " + logs.nodes().getFirst() + " has a log." : "";
    }

    private void addResult() {
        int count = diagnosis.periods.size();
        if (count == 0) {
            addResultWithoutPeriods();
            return;
        }
        String length = range(diagnosis.total());
        String periods = (diagnosis.isComplete() ? "" : "at least ") + Words.count(count, "period", "periods");
        String end = switch (diagnosis.leaderAtEnd) {
            case PRESENT -> "The cluster has one when the logs end.";
            case ABSENT -> "The cluster still has none when the logs end.";
            case UNKNOWN -> "The logs do not show whether there is one when they end.";
        };
        add(Part.ANSWER, Weight.ESSENTIAL, "No leader for " + (length.isEmpty() ? "part" : length) + " of "
                + Numbers.duration(diagnosis.last() - diagnosis.first()) + ", in " + periods + ". " + end,
                table(diagnosis.causes().stream().map(this::row)));
        add(Part.READ, Weight.LOW,
                "The logs run from " + time(diagnosis.first()) + " to " + time(diagnosis.last()) + ".");
    }

    private void addResultWithoutPeriods() {
        if (diagnosis.coverage.isEmpty() || diagnosis.leaderAtEnd != History.Leader.PRESENT) {
            add(Part.ANSWER, Weight.ESSENTIAL, "The logs do not show whether the cluster lost its leader in "
                    + span(diagnosis.first(), diagnosis.last()) + ".");
            return;
        }
        add(Part.ANSWER, Weight.ESSENTIAL, "No election in " + span(diagnosis.coverage.from(), diagnosis.coverage.to())
                + (logs.holes().isEmpty() ? ". The cluster had a leader throughout." : ", in the lines that remain."));
        add(Part.CAVEAT, Weight.ESSENTIAL, "Quiet logs do not justify shorter timeouts.");
    }

    private static String span(long from, long to) {
        return Numbers.duration(to - from) + ", from " + time(from) + " to " + time(to);
    }

    private List<String> row(Cause cause) {
        List<Period> periods = diagnosis.periods(cause);
        String gaps = gaps(periods);
        return List.of(Numbers.count(periods.size()), cause.key(),
                cause.meaning() + (gaps.isEmpty() ? down(periods) : " for " + gaps));
    }

    private static String down(List<Period> periods) {
        List<String> down = periods.stream().flatMap(period -> period.finding().down().stream()).distinct().toList();
        return down.isEmpty() ? "" : ": " + names(down);
    }

    static String time(long nanos) {
        return MINUTE.format(Instant.EPOCH.plusNanos(nanos));
    }

    /** The range that contains all these gaps; empty if the logs show none. */
    static String gaps(List<Period> periods) {
        return range(periods.stream().map(period -> period.finding().gap()).reduce(Bounds::or).orElseThrow());
    }

    /** Empty if there is no bound. */
    static String range(Bounds bounds) {
        String low = Numbers.duration(bounds.shortest());
        if (!bounds.isBounded()) {
            return bounds.shortest() == 0 ? "" : "at least " + low;
        }
        String high = Numbers.duration(bounds.longest());
        if (bounds.shortest() == 0) {
            return "up to " + high;
        }
        return low.equals(high) ? high : low + " to " + high;
    }

    private static List<String> table(Stream<List<String>> rows) {
        return TerminalText.table(rows.toList(), TerminalText.WIDTH - 2).lines().toList();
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
        Period last = diagnosis.periods.getLast();
        if (last.is(Period.Outcome.ONGOING)) {
            add(Part.NEXT, Weight.ESSENTIAL,
                    "For the last period (" + last.cause().key() + "), " + remedy(last.cause()));
        } else {
            Cause cause = diagnosis.causes().stream().filter(one -> one != Cause.UNKNOWN).findFirst()
                    .orElse(Cause.UNKNOWN);
            add(Part.NEXT, Weight.ESSENTIAL, "For the cause '" + cause.key() + "', " + remedy(cause));
        }
        diagnosis.advised().ifPresent(advised -> diagnosis.given.filter(own -> own.file().isPresent())
                .ifPresent(own -> add(Part.NEXT, Weight.LOW, "To lengthen the timeouts, change these lines:",
                        own.changes(advised.values()))));
    }

    private String remedy(Cause cause) {
        return switch (cause) {
            case DISK -> "give the WAL a fast disk of its own, and look for backups or other writers at those times.";
            case PAUSE -> "look for CPU limits, swapping, VM snapshots or live migration on the old leaders' hosts.";
            case NETWORK -> "look for packet loss or saturated links at those times. 'longhaul record' measures them.";
            case SILENCE -> "look for packet loss at those times, and for pauses of the hosts that nodes share.";
            case ENDED -> "look at the lines of systemd or PostgreSQL for those times, which show a clean stop.";
            case DCS -> "check the DCS and the network to it." + (diagnosis.isFailsafe()
                    ? ""
                    : " With failsafe_mode: true (Patroni 3.0 or later), a primary stays while it reaches all other"
                            + " nodes.");
            case ISOLATED -> "look for packet loss or a node that was down at those times. failsafe_mode is on, but"
                    + " keeps a primary only while it reaches all other nodes.";
            case DISK_ERROR -> "free space on the old leaders' disks, and look for I/O errors in their kernel logs.";
            case SETUP -> "read the errors that each new leader logged after its win, such as those of an audit device"
                    + " or a mount. No timeout prevents that.";
            case QUORUM -> "find out why those nodes were down. Stop one node at a time, and wait until it is back.";
            case FOLLOWER -> switch (logs.system()) {
                case "etcd" -> "start every member with --pre-vote, which is the default from etcd 3.5.";
                case "consul" -> "upgrade to Consul 1.20 or later, and leave raft_prevote_disabled off.";
                default -> "upgrade to OpenBao 2.1 or Vault 1.18 or later, which have pre-vote.";
            };
            case RESTART ->
                "look for out-of-memory kills, full disks and failed liveness probes. Hand over before a stop.";
            case PLANNED -> "check what stops or moves the leader. In a rolling restart, take the leader last.";
            case UNKNOWN -> logs.usesLock()
                    ? "look at the storage's own logs, and at the network to it."
                    : "look at the hosts' own logs for those times, or run 'longhaul record' at your sites.";
        };
    }

    private void addTopology() {
        diagnosis.observed()
                .ifPresent(observed -> statements.add(new DiagnosisTopology(diagnosis, observed).statement()));
        if (diagnosis.disturbances().anyMatch(finding -> finding.gap().isBounded())) {
            add(Part.NEXT, Weight.LOW,
                    "To replay the disturbances, run 'longhaul run replay.yaml' in the page's directory.");
        }
    }
}
