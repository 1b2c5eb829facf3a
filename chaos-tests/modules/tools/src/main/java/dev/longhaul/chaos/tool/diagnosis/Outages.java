package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.LogPatterns.Product;
import dev.longhaul.chaos.tool.diagnosis.Period.End;
import dev.longhaul.chaos.tool.diagnosis.Period.Outcome;
import dev.longhaul.chaos.tool.diagnosis.Setup.Result;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Extends each period until its winner serves. A winner that never does joins two periods into one. */
final class Outages {
    /** Logs that end within this time of each other were collected together. */
    private static final long COLLECTED = 10 * Event.SECOND;

    /** A win, or the acquisition of a lock. */
    private record Win(NodeLog node, Event event, Setup setup) {}

    private final long last;
    /** By their time. */
    private final NavigableMap<Long, Win> wins = new TreeMap<>();

    /** @param lock whether OpenBao or Vault has a lock in place of Raft */
    Outages(List<NodeLog> nodes, Product product, boolean lock) {
        last = nodes.stream().mapToLong(node -> node.last).max().orElseThrow();
        for (NodeLog node : nodes) {
            List<Event> events = node.withSetups;
            // A filter may have removed these lines from the log.
            boolean showsSetups = events.size() > node.events.size();
            for (int at = 0; at < events.size(); at++) {
                Event win = events.get(at);
                if (win.is(lock ? Kind.ACTIVE : Kind.WON)) {
                    List<Event> later = events.subList(at + 1, events.size());
                    wins.putIfAbsent(win.time(), new Win(node, win, switch (product.system()) {
                        case "openbao" -> showsSetups ? Setup.ofVault(win, later, node.last) : Setup.atOnce(win);
                        case "consul" -> Setup.ofConsul(win, later);
                        case "patroni" -> Setup.ofPatroni(win, later, node);
                        default -> Setup.atOnce(win);
                    }));
                }
            }
        }
    }

    History of(History elections) {
        List<Period> outages = new ArrayList<>();
        List<Period> parts = new ArrayList<>();
        for (Period period : withFailedStarts(elections.periods())) {
            if (!parts.isEmpty() && !follows(period, parts.getLast())) {
                outages.add(joined(parts));
                parts.clear();
            }
            parts.add(parts.isEmpty() ? period : afterSetup(period, parts.getLast()));
        }
        if (!parts.isEmpty()) {
            outages.add(joined(parts));
        }
        return History.of(outages, elections.leaderAtEnd() == History.Leader.PRESENT);
    }

    private Optional<Win> win(Period period) {
        return period.is(Outcome.ELECTED) ? Optional.ofNullable(wins.get(period.time())) : Optional.empty();
    }

    /** A cluster's first win ends no period, but starts one if its setup fails. */
    private List<Period> withFailedStarts(List<Period> periods) {
        List<Period> all = new ArrayList<>(periods);
        Set<Win> known = new HashSet<>();
        periods.forEach(period -> win(period).ifPresent(known::add));
        for (Map.Entry<Long, Win> entry : wins.entrySet()) {
            long time = entry.getKey();
            Win win = entry.getValue();
            if (win.setup.failed() && !known.contains(win)) {
                int at = (int) all.stream().takeWhile(period -> period.time() < time).count();
                all.add(at, new Period(time, Bounds.between(0, 0), End.elected(time, win.event.term()), "", List.of(),
                        Finding.of(Cause.SETUP)));
            }
        }
        return all;
    }

    /** Whether nobody can have served between two periods. A node without a log could have. */
    private boolean follows(Period next, Period previous) {
        Optional<Win> win = win(previous).filter(one -> one.setup.result() != Result.SERVED);
        return win.isPresent() && next.missing().isEmpty() && next.time() >= previous.time()
                && (win.get().setup.result() == Result.LOST || next.start() <= win.get().setup.notBefore() + COLLECTED);
    }

    /** A node whose setup has failed hands over, which looks like a transfer or a lost election. */
    private Period afterSetup(Period next, Period previous) {
        if (!win(previous).orElseThrow().setup.failed() || next.cause() == Cause.DISK_ERROR) {
            return next;
        }
        return new Period(next.start(), next.length(), next.end(), next.oldLeader(), next.missing(),
                Finding.of(Cause.SETUP));
    }

    private Period joined(List<Period> parts) {
        Period first = parts.getFirst();
        Period latest = parts.getLast();
        Optional<Setup> setup = win(latest).map(Win::setup);
        if (parts.size() == 1 && setup.isEmpty()) {
            return first;
        }
        End end = setup.map(own -> end(latest, own)).orElse(latest.end());
        long notBefore = end == End.ONGOING ? last : setup.map(Setup::notBefore).orElse(latest.start());
        long by = setup.map(Setup::by).orElse(0L);
        long won = first.time();
        long shortest = first.length().shortest() + Math.max(0, notBefore - won);
        Bounds length = first.length().isBounded() && by > 0
                ? Bounds.between(shortest, first.length().longest() + by - won)
                : Bounds.atLeast(shortest);
        List<Win> winners = parts.stream().flatMap(part -> win(part).stream()).toList();
        boolean failed = winners.stream().anyMatch(win -> win.setup.failed());
        long settingUp = winners.stream().mapToLong(win -> win.setup.notBefore() - win.event.time()).sum();
        return new Period(first.start(), length, end, first.oldLeader(), first.missing(),
                failed ? Finding.of(Cause.SETUP) : first.finding(), Math.max(0, settingUp), List.copyOf(parts));
    }

    private End end(Period latest, Setup setup) {
        if (setup.result() == Result.SERVED) {
            return latest.end();
        }
        boolean lasts = setup.result() == Result.OPEN && last - setup.notBefore() <= COLLECTED;
        return lasts ? End.ONGOING : End.UNSEEN;
    }
}
