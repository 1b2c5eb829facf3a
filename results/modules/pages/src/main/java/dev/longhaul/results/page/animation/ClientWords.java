package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What clients had of a fault: from when on their writes were confirmed again, and what a leader told them that had been replaced. */
final class ClientWords {
    /** So much longer than usual nobody has to wait for a write, ns. */
    private static final long NOTICED = 200_000_000;
    /** Regions that are served again within so long are told of together, ns. */
    private static final long TOGETHER = 300_000_000;

    private final Scene scene;

    ClientWords(Scene scene) {
        this.scene = scene;
    }

    List<FilmMoment> tell() {
        List<FilmMoment> told = new ArrayList<>();
        for (FaultRecord fault : scene.fault().stream().toList()) {
            List<Operation> all = scene.world.clients().stream().flatMap(client -> again(fault, client).stream())
                    .sorted(Comparator.comparingLong(again -> again.end())).toList();
            for (int i = 0; i < all.size();) {
                int first = i;
                while (i < all.size() && all.get(i).end() - all.get(first).end() < TOGETHER) {
                    i++;
                }
                told.add(moment(fault, all.subList(first, i)));
            }
        }
        return told;
    }

    private FilmMoment moment(FaultRecord fault, List<Operation> all) {
        List<String> after = all.stream()
                .map(again -> TimeWords.text(again.end() - fault.inEffect()) + " in " + Names.place(again.client()))
                .toList();
        return new FilmMoment(all.get(all.size() - 1).end(),
                "Writes resume after a downtime of " + Names.list(after) + ".",
                all.stream().map(again -> RunFormat.text(again)).toList(), true);
    }

    /** The first write that was due after the fault and confirmed, where none had been for longer than anybody is used to. */
    private Optional<Operation> again(FaultRecord fault, String client) {
        List<Operation> own = scene.writes.stream()
                .filter(o -> o.client().equals(client) && o.outcome() == Outcome.OK).toList();
        Optional<Operation> first = own.stream().filter(o -> o.t() >= fault.inEffect())
                .min(Comparator.comparingLong(Operation::end));
        if (first.isEmpty() || !scene.span.contains(first.get().end())) {
            return Optional.empty();
        }
        long end = first.get().end();
        long last = own.stream().mapToLong(Operation::end).filter(t -> t < end).max().orElse(fault.inEffect());
        if (end - last <= 2 * scene.usual(client) + NOTICED) {
            return Optional.empty();
        }
        return first;
    }

    /** What {@code old} told its clients between {@code from} and {@code to}, when another led already; empty where nobody wrote there. */
    String meanwhile(int old, long from, long to) {
        List<Operation> there = scene.writes.stream()
                .filter(o -> o.node() == old && o.invoked() < to && o.end() > from && o.invoked() >= from).toList();
        long confirmed = there.stream().filter(o -> o.outcome() == Outcome.OK && o.end() <= to).count();
        return there.isEmpty()
                ? ""
                : " It acknowledged " + (confirmed == 0 ? "none" : confirmed) + " of the "
                        + TimeWords.count(there.size(), "write") + " that it received in that time.";
    }
}
