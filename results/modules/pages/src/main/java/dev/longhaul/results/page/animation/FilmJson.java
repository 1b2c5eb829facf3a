package dev.longhaul.results.page.animation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.page.animation.MapLayout.Point;
import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the page's script plays; times are whole microseconds since the film's begin. */
final class FilmJson {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** Of more writes than this those that took longest go with the page, so that it stays small. */
    private static final int WRITES = 12_000;
    private static final long LATE = 15_000_000;

    private final Film film;
    private final Scene scene;
    private final MapLayout layout;

    private FilmJson(Film film, MapLayout layout) {
        this.film = film;
        this.scene = film.scene();
        this.layout = layout;
    }

    /** Safe within a script element. */
    static String of(Film film, MapLayout layout) {
        return text(new FilmJson(film, layout).all());
    }

    static String text(Map<String, Object> film) {
        try {
            return MAPPER.writeValueAsString(film).replace("<", "\\u003c");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Cannot write the animation as JSON", e);
        }
    }

    private Map<String, Object> all() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("length", micros(film.span().to()));
        all.put("zero", micros(film.zero()));
        all.put("since", film.since());
        all.put("points", Stream.concat(layout.nodes.stream(), layout.clients.stream())
                .map(FilmJson::point).toList());
        all.put("nodes", nodes());
        all.put("clients", scene.world.clients().stream().map(c -> List.of(Names.place(c), scene.usual(c) / 1000))
                .toList());
        all.put("cuts", scene.ways.cuts.stream()
                .map(c -> List.of(c.from(), c.to(), micros(c.begin()), micros(c.end()))).toList());
        all.put("flights", film.messages().stream().map(f -> List.of(f.from(), f.to(), micros(f.leave()),
                micros(f.arrive()), Drawing.word(f.kind()), f.arrives() ? 1 : 0)).toList());
        all.put("writes", writes());
        return all;
    }

    private long micros(long t) {
        return Math.floorDiv(t - film.span().from(), 1000);
    }

    static List<Long> point(Point point) {
        return List.of(Math.round(point.x()), Math.round(point.y()));
    }

    /** Of each node: from when on it was what, in a style's words, its sign and those below it. */
    private List<List<List<Object>>> nodes() {
        List<List<List<Object>>> nodes = new ArrayList<>();
        for (int node = 0; node < scene.nodes.members(); node++) {
            List<List<Object>> states = new ArrayList<>();
            for (Standing one : scene.nodes.of(node)) {
                if (one.t() >= film.span().to()) {
                    break;
                }
                if (one.t() <= film.span().from()) {
                    states.clear();
                }
                List<Object> state = List.of(Math.max(0, micros(one.t())), Drawing.state(one), Drawing.sign(one),
                        Drawing.role(scene, node, one.t()));
                if (states.isEmpty() || !states.get(states.size() - 1).subList(1, 4).equals(state.subList(1, 4))) {
                    states.add(state);
                }
            }
            nodes.add(states);
        }
        return nodes;
    }

    /** Client, when it was due, sent and over, the node, its outcome, the ways there and back, who must have stored it, and whether it is drawn. */
    private List<List<Object>> writes() {
        List<Operation> seen = scene.writes.stream()
                .filter(o -> o.end() >= film.span().from() - Served.BEFORE && o.t() < film.span().to()).toList();
        if (seen.size() > WRITES) {
            seen = seen.stream().sorted(Comparator.comparingLong(o -> o.t() - o.end())).limit(WRITES)
                    .sorted(Comparator.comparingLong(Operation::t)).toList();
        }
        List<List<Object>> writes = new ArrayList<>();
        for (Operation o : seen) {
            long there = scene.ways.there(o.client(), o.node());
            long back = scene.ways.back(o.client(), o.node());
            boolean ok = o.outcome() == Operation.Outcome.OK;
            boolean drawn = !film.followed();
            boolean direct = drawn && ok && o.sent() > 0 && direct(o, there + back);
            List<Integer> stored = direct && scene.own && scene.nodes.at(o.node(), o.end() - back).leads()
                    ? scene.certain.stored(o.node(), o.sent() + there, o.end() - back)
                    : List.of();
            writes.add(List.of(scene.world.clients().indexOf(o.client()), micros(o.t()),
                    direct ? micros(o.sent()) : -1, micros(o.end()), o.node(), o.outcome().ordinal(), there / 1000,
                    back / 1000, stored, drawn ? 1 : 0));
        }
        return writes;
    }

    /** Whether it took no longer than one way to its node and back, and the node's to a majority: then it asked nobody else before. */
    private boolean direct(Operation write, long way) {
        long majority = IntStream.range(0, scene.nodes.members()).filter(other -> other != write.node())
                .filter(scene.nodes::votes)
                .mapToLong(other -> scene.ways.roundTrip(write.node(), other, write.t())).sorted()
                .skip(Math.max(0, scene.nodes.majority() - 2)).findFirst().orElse(0);
        long took = write.end() - write.sent();
        return took - way - majority < Math.max(LATE, took / 8);
    }
}
