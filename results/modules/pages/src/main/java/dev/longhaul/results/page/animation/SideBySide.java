package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.page.animation.SentMessage.Kind;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The same write with a leader and without one: Longhaul's nodes on Raft above those on Paxos, over the same links. Each write was recorded; they are shown as
 * if they had begun at once.
 */
final class SideBySide implements Reel {
    static final String FILE = "without-leader";
    static final String TITLE = "The same write with a leader (Raft) and without one (Paxos)";
    static final String LESSON = "In the upper cluster (Raft), a leader puts all writes in order. The lower cluster "
            + "(Paxos) has no leader: a key that only one region writes needs just the local node and its nearest "
            + "neighbor. A write to a key that another region wrote last is forwarded to that region’s node.";
    private static final long PAUSE = 60_000_000;
    private static final List<String> TITLES = List.of("Raft", "Paxos");

    private final WritesOfOne led;
    private final WritesOfOne free;
    private final String client;
    /** A write of a value that the region has written before, then one of a value that nobody has. */
    private final List<Shown> again;
    private final List<Shown> first;
    private final Span span;
    private final List<FilmMoment> moments = new ArrayList<>();

    /** A write on the map: when it begins there. */
    private record Shown(WrittenWay write, long begins) {
        long came() {
            return begins + write.came();
        }

        /** Half of what the node's question and the answer took. */
        long half() {
            return begins + (write.came() + write.left()) / 2;
        }

        long left() {
            return begins + write.left();
        }

        long end() {
            return begins + write.took();
        }
    }

    private SideBySide(WritesOfOne led, WritesOfOne free) {
        this.led = led;
        this.free = free;
        client = led.slowest();
        again = both(PAUSE, led.usual(client), free.usual(client));
        first = both(end(again) + PAUSE, led.first(client, 1), free.first(client, 2));
        span = new Span(0, end(first) + 2 * PAUSE);
        tell();
    }

    private static List<Shown> both(long begins, WrittenWay led, WrittenWay free) {
        return List.of(new Shown(led, begins), new Shown(free, begins));
    }

    private static long end(List<Shown> writes) {
        return writes.stream().mapToLong(Shown::end).max().orElseThrow();
    }

    /** Whether a run has both protocols, so that this is its story. */
    static boolean isOf(Run run) {
        return Stream.of(Cell.OWN, Cell.OWN_PAXOS).allMatch(
                system -> run.header().cells().stream().anyMatch(planned -> planned.cell().system().equals(system)));
    }

    /**
     * Of the leaders that of whom the slowest region is served soonest.
     *
     * @throws NothingToWatch if the run has no such writes
     */
    static SideBySide of(Run run) {
        return new SideBySide(best(run, Cell.OWN), best(run, Cell.OWN_PAXOS));
    }

    private static WritesOfOne best(Run run, String system) {
        String world = run.header().worlds().get(0).name();
        return run.trials().stream()
                .filter(trial -> trial.valid() && trial.kind() == TrialKind.WRITES
                        && trial.cell().system().equals(system) && trial.cell().world().equals(world))
                .map(trial -> new WritesOfOne(new Scene(run, trial))).filter(writes -> !writes.clients().isEmpty())
                .min(Comparator.comparingLong(writes -> writes.median(writes.slowest())))
                .orElseThrow(() -> new NothingToWatch(
                        run.directory() + " has no write-latency trial of " + system + " in " + world
                                + ". See results/example/README.md for a run that has one."));
    }

    @Override
    public Span span() {
        return span;
    }

    @Override
    public List<FilmMoment> moments() {
        return moments;
    }

    @Override
    public int leftOut() {
        return 0;
    }

    @Override
    public String clock(long t) {
        return Film.clockOf(t - PAUSE);
    }

    private void tell() {
        String place = Names.place(client);
        WrittenWay above = again.get(0).write();
        WrittenWay below = again.get(1).write();
        String leader = led.name(above.node());
        String other = free.name(below.stored());
        say(again.get(0).begins(), true,
                "A client in " + place + " writes to both clusters, using a key that only its region writes. In "
                        + "Raft, the write goes to " + leader + ", the leader. In Paxos, the node in "
                        + free.name(below.node()) + " replicates the write itself.",
                above, below);
        say(again.get(0).came(), false, "In Raft, the write reaches " + leader + ", which stores it, replicates it "
                + "and waits for a quorum.", above);
        say(again.get(1).half(), true, "In Paxos, " + other + " stores the write. " + Names.capital(other) + " and "
                + free.name(below.node()) + " make a quorum, so no other node is needed.", below);
        say(again.get(1).end(), false, "The Paxos write is acknowledged after " + TimeWords.text(below.took()) + ".",
                below);
        say(again.get(0).end(), true, "The Raft write is acknowledged after " + TimeWords.text(above.took()) + ": "
                + TimeWords.text(above.way()) + " to " + leader + " and back, plus "
                + TimeWords.text(above.took() - above.way())
                + " to replicate the write to " + led.name(above.stored()) + ".", above);
        WrittenWay newAbove = first.get(0).write();
        WrittenWay newBelow = first.get(1).write();
        say(first.get(0).begins(), true,
                "Next, the client writes a new key. In Paxos, " + free.name(newBelow.node())
                        + " must first send a prepare request, because another region might be writing the same key.",
                newAbove, newBelow);
        say(first.get(1).half(), true, "In Paxos, " + free.name(newBelow.stored()) + " promises to reject older "
                + "writes to the key. The write itself is sent once that promise arrives.",
                newBelow);
        say(first.get(0).end(), false,
                "In Raft, a new key needs no extra round trip. The write takes " + TimeWords.text(newAbove.took())
                        + ".",
                newAbove);
        say(first.get(1).end(), true,
                "In Paxos, the first write to a key takes two round trips: " + TimeWords.text(newBelow.took()) + ".",
                newBelow);
        List<String> medians = led.clients().stream().sorted(Comparator.comparingLong(led::median))
                .map(region -> TimeWords.text(led.median(region)) + " vs. " + TimeWords.text(free.median(region))
                        + " from "
                        + Names.place(region))
                .toList();
        say(span.to() - PAUSE, false, "Median write latency on each region’s own keys, Raft vs. Paxos: "
                + Names.list(medians) + ".");
        moments.sort(Comparator.comparingLong(FilmMoment::t));
    }

    private void say(long t, boolean key, String text, WrittenWay... of) {
        moments.add(new FilmMoment(t, text, Stream.of(of).map(write -> RunFormat.text(write.write())).toList(), key));
    }

    private Drawing drawing() {
        Part above = part(led, again.get(0).write(), 0, TITLES.get(0));
        Part below = part(free, again.get(1).write(), led.scene().nodes.members(), TITLES.get(1));
        below.layout().lower(above.layout().height);
        return new Drawing(List.of(above, below), messages(), 0);
    }

    private Part part(WritesOfOne cluster, WrittenWay write, int first, String title) {
        Scene scene = cluster.scene();
        long then = write.write().sent();
        return new Part(scene, new MapLayout(scene.world, scene.ways, then), first,
                List.of(scene.world.clients().indexOf(client)), title, OptionalLong.of(then));
    }

    private List<SentMessage> messages() {
        List<SentMessage> messages = new ArrayList<>();
        for (List<Shown> writes : List.of(again, first)) {
            send(messages, writes.get(0), led, 0, 0, List.of(Kind.COPY));
            send(messages, writes.get(1), free, led.scene().nodes.members(), 1,
                    writes == first ? List.of(Kind.ASK, Kind.COPY) : List.of(Kind.COPY));
        }
        return messages;
    }

    /** @param rounds what the node sends to all others, each time when a majority has answered the last */
    private void send(List<SentMessage> messages, Shown shown, WritesOfOne cluster, int firstNode, int number,
            List<Kind> rounds) {
        int node = firstNode + shown.write().node();
        int asking = led.scene().nodes.members() + free.scene().nodes.members() + number;
        messages.add(new SentMessage(asking, node, shown.begins(), shown.came(), Kind.WRITE, true));
        long each = (shown.left() - shown.came()) / rounds.size();
        for (int round = 0; round < rounds.size(); round++) {
            long sent = shown.came() + round * each;
            for (int other = 0; other < cluster.scene().nodes.members(); other++) {
                if (other != shown.write().node()) {
                    boolean counts = other == shown.write().stored();
                    long then = shown.write().write().sent();
                    long there = counts ? each / 2 : cluster.scene().ways.delay(shown.write().node(), other, then);
                    long back = counts ? each - there : cluster.scene().ways.delay(other, shown.write().node(), then);
                    messages.add(new SentMessage(node, firstNode + other, sent, sent + there, rounds.get(round), true));
                    messages.add(new SentMessage(firstNode + other, node, sent + there, sent + there + back, Kind.YES,
                            true));
                }
            }
        }
        messages.add(new SentMessage(node, asking, shown.left(), shown.end(), Kind.YES, true));
    }

    String page() {
        TrialRecord trial = free.scene().trial;
        Drawing drawing = drawing();
        return new WatchPage(this, drawing, json(drawing)).page(trial.cell().world() + ", trials "
                + led.scene().trial.trial() + " and " + trial.trial()
                + (free.scene().simulated ? ", simulated" : ""), TITLE, LESSON, Legend.ofWrites(),
                "<p>Both clusters have the same nodes, disks and links. The two writes were recorded separately and "
                        + "are shown as if they had started together. Longhaul does not record messages between "
                        + "nodes, so the animation infers them from the protocols. The Paxos message that announces "
                        + "a decided write to all nodes is not drawn.</p>\n");
    }

    String picture() {
        return Strip.picture(this, drawing(), TITLE);
    }

    private String json(Drawing drawing) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("length", span.to() / 1000);
        all.put("zero", PAUSE / 1000);
        all.put("since", "");
        all.put("points", drawing.points.stream().map(FilmJson::point).toList());
        all.put("nodes", Stream.concat(nodes(led, again.get(0)), nodes(free, again.get(1))).toList());
        all.put("clients", List.of(List.of(TITLES.get(0), led.median(client) / 1000),
                List.of(TITLES.get(1), free.median(client) / 1000)));
        all.put("cuts", List.of());
        all.put("flights", messages().stream().map(f -> List.of(f.from(), f.to(), f.leave() / 1000, f.arrive() / 1000,
                Drawing.word(f.kind()), 1)).toList());
        all.put("writes", Stream.of(again, first).flatMap(writes -> Stream.of(0, 1).map(number -> {
            Shown one = writes.get(number);
            return List.of(number, one.begins() / 1000, one.begins() / 1000, one.end() / 1000, one.write().node(), 0,
                    0, 0, List.of(), 0);
        })).toList());
        return FilmJson.text(all);
    }

    /** Nobody changes its mind while it is shown. */
    private static Stream<List<List<Object>>> nodes(WritesOfOne cluster, Shown shown) {
        Scene scene = cluster.scene();
        long then = shown.write().write().sent();
        return Stream.iterate(0, node -> node < scene.nodes.members(), node -> node + 1).map(node -> {
            Standing standing = scene.nodes.at(node, then);
            return List.of(List.of(0, Drawing.state(standing), Drawing.sign(standing),
                    Drawing.role(scene, node, then)));
        });
    }
}
