package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.trial.ServedWindows;
import dev.longhaul.results.page.animation.SentMessage.Kind;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Two writes of a trial without faults, from beside the leader and from far away: where the time of each goes. */
final class WriteWords {
    private static final long PAUSE = 60_000_000;

    /** The usual writes of the quickest and the slowest region; {@code near} is confirmed before {@code far} is sent. */
    record Pair(Operation near, Operation far) {
        long from() {
            return near.sent() - PAUSE / 2;
        }

        long to() {
            return far.end() + PAUSE;
        }
    }

    private final Scene scene;
    private final Map<String, List<Operation>> served = new TreeMap<>();

    WriteWords(Scene scene) {
        this.scene = scene;
        scene.writes.stream()
                .filter(o -> scene.span.contains(o.t()) && o.trial().equals(scene.trial.trial())
                        && o.outcome() == Outcome.OK && o.sent() > 0 && o.node() == scene.trial.leader())
                .forEach(o -> served.computeIfAbsent(o.client(), c -> new ArrayList<>()).add(o));
    }

    private static long took(Operation write) {
        return write.end() - write.sent();
    }

    private long median(String client) {
        return ServedWindows.usual(served.get(client));
    }

    /** Empty where no two regions had writes confirmed. */
    Optional<Pair> pair() {
        Comparator<String> slow = Comparator.comparingLong(this::median);
        Optional<String> near = served.keySet().stream().min(slow);
        Optional<String> far = served.keySet().stream().max(slow);
        if (near.equals(far)) {
            return Optional.empty();
        }
        long usual = median(far.get());
        return served.get(far.get()).stream()
                .sorted(Comparator.comparingLong(o -> Math.abs(took(o) - usual)))
                .flatMap(o -> before(near.get(), o).stream().map(first -> new Pair(first, o))).findFirst();
    }

    private Optional<Operation> before(String client, Operation far) {
        long usual = median(client);
        return served.get(client).stream().filter(o -> o.end() + PAUSE <= far.sent() && took(o) <= 2 * usual)
                .max(Comparator.comparingLong(Operation::end));
    }

    List<FilmMoment> tell(Pair pair) {
        List<FilmMoment> told = new ArrayList<>();
        int leader = pair.near().node();
        String at = scene.names.node(leader);
        String place = Names.place(pair.near().client());
        String line = RunFormat.text(pair.near());
        told.add(new FilmMoment(pair.near().sent(), "A client in " + place + " sends a write to " + at
                + (scene.own ? ", the leader." : "."), List.of(line), true));
        told.add(new FilmMoment(pair.near().end(),
                "The write is acknowledged after " + TimeWords.text(took(pair.near())) + "."
                        + why(pair.near(), leader),
                List.of(line), true));
        told.addAll(far(pair.far(), leader));
        List<String> medians = served.keySet().stream().sorted(Comparator.comparingLong(this::median))
                .map(client -> TimeWords.text(median(client)) + " from " + Names.place(client) + " (n = "
                        + served.get(client).size() + ")")
                .toList();
        told.add(new FilmMoment(pair.to() - PAUSE / 2, "The median write latency in this trial is "
                + Names.list(medians) + ".", List.of(), true));
        return told;
    }

    /** The ways of both writes: to the leader, to those who must have stored it, and back. */
    List<SentMessage> messages(Pair pair) {
        List<SentMessage> messages = new ArrayList<>();
        for (Operation write : List.of(pair.near(), pair.far())) {
            int client = scene.nodes.members() + scene.world.clients().indexOf(write.client());
            int leader = write.node();
            long came = arrived(write);
            long left = answered(write);
            messages.add(new SentMessage(client, leader, write.sent(), came, Kind.WRITE, true));
            for (int other : stored(write, leader)) {
                long there = came + (left - came) / 2;
                messages.add(new SentMessage(leader, other, came, there, Kind.COPY, true));
                messages.add(new SentMessage(other, leader, there, left, Kind.YES, true));
            }
            messages.add(new SentMessage(leader, client, left, write.end(), Kind.YES, true));
        }
        return messages;
    }

    private String why(Operation write, int leader) {
        List<Integer> stored = stored(write, leader);
        return stored.isEmpty()
                ? ""
                : " The leader waited until " + scene.names.all(stored) + " had also stored the write. A quorum ("
                        + scene.nodes.quorum() + ") must store each write, so that it survives a node failure.";
    }

    /** Who must have stored a write before the leader confirmed it. */
    private List<Integer> stored(Operation write, int leader) {
        return scene.own
                ? scene.certain.stored(leader, arrived(write), answered(write))
                : List.of();
    }

    private long arrived(Operation write) {
        return write.sent() + scene.ways.there(write.client(), write.node());
    }

    private long answered(Operation write) {
        return write.end() - scene.ways.back(write.client(), write.node());
    }

    private List<FilmMoment> far(Operation write, int leader) {
        List<FilmMoment> told = new ArrayList<>();
        List<String> line = List.of(RunFormat.text(write));
        String place = Names.place(write.client());
        String at = scene.names.node(leader);
        List<Integer> stored = stored(write, leader);
        told.add(new FilmMoment(write.sent(), "Next, a client in " + place + " sends a write to " + at
                + (scene.own ? ", because only the leader puts writes in order." : "."), line, true));
        if (!stored.isEmpty()) {
            told.add(new FilmMoment(arrived(write),
                    "The write reaches " + at + " after " + TimeWords.text(arrived(write) - write.sent())
                            + ". " + Names.capital(at) + " stores the write, replicates it and waits for a quorum.",
                    line, true));
            told.add(new FilmMoment(answered(write), Names.capital(scene.names.all(stored))
                    + (stored.size() == 1 ? " confirms" : " confirm") + " the write "
                    + TimeWords.text(answered(write) - arrived(write))
                    + " after the leader received it. A quorum has now stored the write, so the leader replies to "
                    + "the client in " + place + ".", line, true));
        }
        long way = scene.ways.there(write.client(), write.node()) + scene.ways.back(write.client(), write.node());
        told.add(new FilmMoment(write.end(), "The client in " + place + " gets its acknowledgment after "
                + TimeWords.text(took(write)) + ": " + TimeWords.text(way) + " to " + at + " and back, plus "
                + TimeWords.text(took(write) - way) + " for the cluster to commit the write.", line, true));
        return told;
    }
}
