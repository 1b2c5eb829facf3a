package dev.longhaul.results.report.section;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.SwimLanes;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.chart.Timeline;
import dev.longhaul.results.measure.Availability;
import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.measure.ServedWindows;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.WriteOutage;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** One trial as its clients saw it: each write over time round the fault. */
@API(status = API.Status.INTERNAL)
public final class ClientTimeline {
    private static final long BEFORE = 2_000_000_000L;
    private static final long MOST = 100_000 * Availability.WINDOW;

    private final TrialResult trial;
    private final FaultRecord fault;
    private final List<Operation> writes;
    private final List<Operation> cluster;
    private final Lateness lateness;
    /** Whole windows before the fault, so that a window begins with it. */
    private final int before;
    private final long from;
    private final long to;
    private String worst = "";
    private WriteOutage longest;

    /** @param cluster all writes of its cluster, which tell what one usually takes */
    private ClientTimeline(TrialResult trial, List<Operation> writes, List<Operation> cluster, Lateness lateness) {
        this.lateness = lateness;
        this.cluster = cluster;
        this.trial = trial;
        this.fault = trial.fault().orElseThrow();
        this.writes = writes;
        long begin = Math.min(fault.inEffect(), Math.max(writes.get(0).t(), fault.inEffect() - BEFORE));
        before = (int) ((fault.inEffect() - begin) / Availability.WINDOW);
        from = fault.inEffect() - before * Availability.WINDOW;
        long end = trial.trial().phases().to();
        to = end > fault.inEffect() ? end : from + 2 * BEFORE;
    }

    /** The picture of a trial with a fault; empty where it had no writes. */
    public static Optional<Picture> picture(Facts facts, TrialResult trial) {
        List<Operation> cluster = facts.analysis.run().operations().stream()
                .filter(o -> o.cluster().equals(trial.trial().cluster()) && o.writes())
                .sorted(Comparator.comparingLong(Operation::t)).toList();
        List<Operation> writes = cluster.stream().filter(o -> o.trial().equals(trial.trial().trial())).toList();
        return writes.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClientTimeline(trial, writes, cluster,
                        Lateness.of(facts.analysis.run())).draw());
    }

    private Picture draw() {
        Map<String, List<Operation>> byClient = new TreeMap<>();
        writes.stream().filter(o -> o.t() >= from && o.t() < to)
                .forEach(o -> byClient.computeIfAbsent(o.client(), c -> new ArrayList<>()).add(o));
        Table data = new Table("client", "writes", "acknowledged", "windows in service",
                "longest outage, ms");
        List<Timeline.Client> clients = new ArrayList<>();
        byClient.forEach((client, operations) -> clients.add(client(client, operations, data)));
        String what = faultWords(trial.trial().kind());
        String title = Words.cell(trial.trial().cell()) + ", " + what + ": "
                + (longest == null ? "writes were served throughout in every region" : outage()) + outside();
        String alternative = "Latency of each write over time and, beneath, when writes were served per client "
                + "region, in trial " + trial.trial().trial() + ".";
        String id = "timeline-" + Facts.slug(trial.trial().cell().world());
        long end = fault.healBegun() > 0 ? Math.min(to, fault.healBegun()) : to;
        return new Picture(id, title, alternative, Timeline.draw(id, title, alternative, clients, from, to,
                fault.inEffect(), Availability.WINDOW,
                List.of(new SwimLanes.Stretch(fault.inEffect(), end, what))), true, data,
                trial.trial().trial());
    }

    /** Other figures count from the fault, so the title also states when the outage ended on that scale. */
    private String outage() {
        return "no write of " + worst + " was acknowledged for " + (longest.over() ? "" : "over ")
                + Numbers.duration(longest.length()) + (longest.over()
                        ? ", until " + Numbers.duration(longest.to() - fault.inEffect()) + " after the fault"
                        : "");
    }

    private String outside() {
        return trial.cutOffClients().isEmpty()
                ? ""
                : "; " + Words.list(List.copyOf(trial.cutOffClients())) + " was cut off together with the leader";
    }

    private Timeline.Client client(String name, List<Operation> operations, Table data) {
        List<Operation> all = cluster.stream().filter(o -> o.client().equals(name)).toList();
        long usual = ServedWindows.usual(all);
        List<Operation> begun = all.stream().filter(o -> o.t() < to).toList();
        ServedWindows whole = ServedWindows.of(begun, new Span(from, Math.min(to, from + MOST)), usual, lateness);
        Optional<WriteOutage> outage = ServedWindows
                .of(begun, new Span(fault.inEffect(), Math.min(to, fault.inEffect() + MOST)), usual, lateness)
                .longest();
        long gap = outage.map(WriteOutage::length).orElse(0L);
        boolean inside = trial.cutOffClients().contains(name);
        if (gap > (longest == null ? 0 : longest.length()) && !inside) {
            longest = outage.orElseThrow();
            worst = name;
        }
        long good = operations.stream().filter(o -> o.outcome() == Operation.Outcome.OK).count();
        String shown = inside ? name + " (cut off too)" : name;
        boolean[] served = whole.served();
        data.row(shown, Table.Cell.of(Numbers.count(operations.size()), operations.size()),
                Table.Cell.of(Numbers.count(good), good), share(served),
                Table.Cell.of(
                        (outage.filter(one -> !one.over()).isPresent() ? "over " : "") + Numbers.milliseconds(gap),
                        gap));
        return new Timeline.Client(shown, operations.stream()
                .map(o -> new Timeline.Dot(o.t(), o.end() - o.t(), o.outcome() == Operation.Outcome.OK)).toList(),
                served);
    }

    private static Table.Cell share(boolean[] windows) {
        int good = 0;
        for (boolean served : windows) {
            good += served ? 1 : 0;
        }
        double share = (double) good / Math.max(1, windows.length);
        return Table.Cell.of(Numbers.percent(share) + " of " + windows.length, share);
    }

    public static String faultWords(TrialKind kind) {
        return switch (kind) {
            case KILL -> "leader killed";
            case CUT_OFF -> "leader cut off";
            case DEAF -> "leader hears nobody";
            case MUTE -> "nobody hears the leader";
            case BRIDGE -> "leader cut from one, a third hears both";
            default -> Words.kind(kind);
        };
    }
}
