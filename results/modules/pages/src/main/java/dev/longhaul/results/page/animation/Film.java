package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A trial ready to be watched.
 *
 * @param span what is shown
 * @param zero what the page counts from
 * @param since what happened then; empty where it is the begin
 * @param moments in order of time, the first one at the begin
 * @param messages those that the protocol makes certain
 * @param followed whether single writes are among the messages, so that no others are drawn
 * @param leftOut how many lesser moments are not told, because there are too many
 */
record Film(Scene scene, Span span, long zero, String since, List<FilmMoment> moments, List<SentMessage> messages,
        boolean followed, int leftOut) implements Reel {
    /** More moments than this nobody watches. */
    private static final int MOST = 250;
    /** What a node does within so short a time is one thing, ns. */
    private static final long AT_ONCE = 2_000_000;

    static Film of(Run run, TrialRecord trial) {
        Scene scene = new Scene(run, trial);
        WriteWords writes = new WriteWords(scene);
        Optional<WriteWords.Pair> pair = trial.kind() == TrialKind.WRITES ? writes.pair() : Optional.empty();
        Span span = pair.map(p -> new Span(p.from(), p.to())).orElse(scene.span);
        List<FilmMoment> moments = new ArrayList<>(new FaultMoments(scene).tell());
        moments.addAll(new AccessMoments(scene, run.accesses()).tell());
        moments.addAll(steps(scene, span));
        moments.addAll(pair.map(writes::tell).orElseGet(() -> new ClientWords(scene).tell()));
        if (trial.kind() == TrialKind.QUIET && scene.nodes.steps.stream().noneMatch(s -> span.contains(s.t()))) {
            moments.add(new FilmMoment(span.to() - 1, "No node changed its role or term in "
                    + TimeWords.text(span.length()) + " of steady state, as expected.", List.of(), true));
        }
        moments.removeIf(m -> !span.contains(m.t()));
        moments.sort(Comparator.comparingLong(FilmMoment::t));
        moments.add(0, new FilmMoment(span.from(), Opening.text(scene, span.from()), List.of(), true));
        if (scene.own) {
            explainTerms(moments);
        }
        int more = moments.size() - MOST;
        if (more > 0) {
            List<FilmMoment> lesser = moments.stream().filter(m -> !m.key()).toList();
            moments.removeAll(lesser.subList(0, Math.min(more, lesser.size())));
            moments.subList(Math.min(MOST, moments.size()), moments.size()).clear();
        }
        List<SentMessage> messages = Stream.concat(SentMessages.of(scene).stream(), pair.map(writes::messages).stream()
                .flatMap(List::stream))
                .filter(f -> f.arrive() >= span.from() && f.leave() < span.to()).toList();
        return new Film(scene, span, pair.map(p -> p.far().sent()).orElse(scene.zero()),
                pair.map(p -> "the write left " + Names.place(p.far().client()))
                        .orElse(scene.fault().map(TimeWords::event).orElse("")),
                List.copyOf(moments), messages, pair.isPresent(),
                Math.max(0, more));
    }

    /** Where the first one is named. */
    private static void explainTerms(List<FilmMoment> moments) {
        for (int i = 0; i < moments.size(); i++) {
            FilmMoment moment = moments.get(i);
            String text = moment.text().replaceFirst("\\bterm \\d+", "$0 (terms are numbered elections)");
            if (!text.equals(moment.text())) {
                moments.set(i, new FilmMoment(moment.t(), text, moment.lines(), moment.key()));
                return;
            }
        }
    }

    @Override
    public String clock(long t) {
        long since = t - zero;
        return clockOf(since);
    }

    static String clockOf(long since) {
        return (since < 0 ? "−" : "+") + String.format(Locale.ROOT, "%.3f s", Math.abs(since) / 1e9);
    }

    MapLayout layout() {
        return new MapLayout(scene.world, scene.ways, span.from());
    }

    private static List<FilmMoment> steps(Scene scene, Span span) {
        NodeMoments elections = new NodeMoments(scene);
        LogMoments logs = new LogMoments(scene);
        FaultMoments faults = new FaultMoments(scene);
        ClientWords clients = new ClientWords(scene);
        List<FilmMoment> told = new ArrayList<>();
        NodeChange last = null;
        for (NodeChange step : scene.nodes.steps) {
            if (!span.contains(step.t())) {
                continue;
            }
            String text = join(faults.process(step), scene.leaderless
                    ? ""
                    : (scene.own ? elections.tell(step) : logs.tell(step)).orElse(""));
            boolean atOnce = last != null && last.node() == step.node() && step.t() - last.t() < AT_ONCE;
            if (atOnce && !text.isEmpty() && step.after().leader() >= 0 && step.before().leader() < 0
                    && step.after().role() == Role.Follower) {
                text = scene.names.first(step.node()) + " now follows " + scene.names.node(step.after().leader()) + ".";
            }
            if (text.isEmpty()) {
                continue;
            }
            if (step.before().leads() && !step.after().leads()) {
                text += scene.leaders(step.t()).stream().findFirst()
                        .map(l -> clients.meanwhile(step.node(), elections.ledSince(l, step.t()), step.t())).orElse("");
            }
            boolean role = step.before().role() != step.after().role() && step.after().up();
            FilmMoment moment = new FilmMoment(step.t(), text, step.events().stream().map(RunFormat::text).toList(),
                    role || step.after().role() == Role.Leader);
            if (atOnce) {
                FilmMoment first = told.remove(told.size() - 1);
                moment = new FilmMoment(first.t(), join(first.text(), text),
                        Stream.concat(first.lines().stream(), moment.lines().stream()).toList(),
                        first.key() || moment.key());
            }
            told.add(moment);
            last = step;
        }
        return told;
    }

    private static String join(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + " " + second;
    }
}
