package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.cause.Answers.Request;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why a site's clients waited although the cluster had a leader, from what each site's requests got. */
final class LedStretch {
    /** The reasons of requests that a proxy gave up on. */
    private static final Predicate<String> TURNED_AWAY = Pattern
            .compile("(" + Pattern.quote(Probe.NO_SERVER) + "|502|refused|reset)( .*)?").asMatchPredicate();
    /** The reasons of requests that nobody answered. The workload's requests have no reason. */
    private static final Predicate<String> UNANSWERED = Pattern
            .compile("(" + Probe.TIMEOUT + "|504|no endpoint|)( .*)?").asMatchPredicate();
    /** The longest that a commit may take without a reason, in units of the probes' resolution. */
    private static final int SLOW_COMMIT = 2;

    private final Episode episode;
    private final Layers layers;
    private final Answers answers;
    private final Stretch whole;
    private final Reach reach;
    /** Empty if Longhaul cannot see who leads. */
    private final Optional<ServiceInstance> leader;
    private final long onset;

    LedStretch(Episode episode, Stretch stretch) {
        this.episode = episode;
        layers = episode.layers();
        answers = episode.answers();
        whole = stretch;
        reach = stretch.reach();
        leader = stretch.leader().map(tenure -> layers.node(tenure.node()));
        onset = episode.onset(stretch.span().from());
    }

    List<Phase> phases() {
        Span span = whole.span();
        long committed = Math.max(span.from(), answers.firstCommit(sinceFault()));
        Optional<ServiceInstance> replica = leader
                .flatMap(node -> reach.missingPeers(layers.primary.orElse(node)).stream().findFirst());
        OptionalLong hung = replica.isEmpty() ? OptionalLong.empty() : hungSince(new Span(span.from(), committed));
        if (hung.isEmpty()) {
            return ofClients(whole);
        }
        List<Phase> phases = new ArrayList<>();
        if (hung.getAsLong() > span.from()) {
            phases.add(ofRoute(whole.until(hung.getAsLong()), true));
        }
        phases.add(whole.until(committed).from(hung.getAsLong()).as(OutageCause.REPLICA)
                .at(replica.get().region(), Layers.name(replica.get())));
        if (committed < span.to()) {
            phases.addAll(ofClients(whole.from(committed)));
        }
        return phases;
    }

    /** A request that was due just before the fault took effect can still have got through. */
    private Span sinceFault() {
        Span span = whole.span();
        return new Span(Math.min(episode.inEffect(span.from()), span.to()), span.to());
    }

    /**
     * Returns from when only the writes hung, in a period without any commit. Served reads show that the path to the
     * leader works, and that the leader is not too busy to answer.
     */
    private OptionalLong hungSince(Span period) {
        // A leader that goes on to step down may just have been slow to notice that it had no quorum.
        boolean stepsDown = whole.leader().orElseThrow().span().to() <= period.to();
        Optional<Request> firstRead = answers.served(period).filter(request -> request.kind() == Probe.Kind.READ)
                .filter(request -> reach.reaches(request.client(), leader.orElseThrow()))
                .min(Comparator.comparingLong(Request::end));
        if (firstRead.isEmpty() || stepsDown && layers.primary.isEmpty()) {
            return OptionalLong.empty();
        }
        Request read = firstRead.get();
        long slow = SLOW_COMMIT * episode.resolution();
        long since = read.end() - period.from() <= slow ? period.from() : read.end();
        Optional<Request> write = answers.due(new Span(since, period.to()))
                .filter(request -> request.client().equals(read.client()) && request.kind() == Probe.Kind.WRITE)
                .findFirst();
        boolean writeHung = write.isPresent() && write.get().waited() > episode.resolution();
        boolean longEnough = period.to() - since > (episode.calmHost() ? slow : 2 * slow);
        boolean readMeanwhile = read.end() < period.to() - Wait.IN_FLIGHT;
        return writeHung && longEnough && readMeanwhile ? OptionalLong.of(since) : OptionalLong.empty();
    }

    private List<Phase> ofClients(Stretch stretch) {
        Span span = stretch.span();
        Optional<Request> answer = answers.served(sinceFault()).filter(this::isOwn)
                .filter(request -> span.contains(request.end())).min(Comparator.comparingLong(Request::end));
        boolean queued = waitsKeptGrowing();
        // A request that waits in the leader's queue has found its route.
        long answered = answer.map(request -> queued ? Math.max(span.from(), request.due()) : request.end())
                .orElse(span.to());
        if (!queued && answered >= span.to() - episode.resolution()) {
            return List.of(ofRoute(stretch, true));
        }
        if (answered <= span.from() + episode.resolution()) {
            return List.of(queued ? overload(stretch) : ofRoute(stretch, false));
        }
        Stretch unanswered = stretch.until(answered);
        Stretch rest = stretch.from(answered);
        if (queued) {
            return List.of(ofQueue(unanswered), overload(rest));
        }
        Phase first = ofRoute(unanswered, true);
        // A proxy that has found the new leader can go on sending a share of the requests to the old one.
        boolean partlyStale = first.cause() == OutageCause.STALE_ROUTE && isPartlyStale(rest.span());
        return List.of(first, partlyStale ? rest.as(first.cause()).at(first.site(), "") : ofRoute(rest, false));
    }

    /** Judges a time without any answer, beside a queue that kept growing. */
    private Phase ofQueue(Stretch unanswered) {
        Span before = new Span(Math.min(sinceFault().from(), unanswered.span().from()), unanswered.span().from());
        long elected = whole.leader().map(tenure -> tenure.span().from()).orElse(onset);
        boolean queueCameFirst = answers.served(before).anyMatch(request -> isOwn(request) && request.end() > elected);
        if (wentToDeadEnds(unanswered.span()) || !queueCameFirst) {
            return ofRoute(unanswered, true);
        }
        return overload(unanswered);
    }

    private Phase overload(Stretch stretch) {
        return stretch.as(OutageCause.OVERLOAD).at(leader.map(ServiceInstance::region).orElse(""), "");
    }

    private boolean isOwn(Request request) {
        return request.client().equals(episode.client()) && request.kind() == episode.kind();
    }

    private boolean waitsKeptGrowing() {
        // The trial has watched all requests until its heal, also those that timed out.
        if (whole.unfinished() && episode.trial().cause() == TrialCause.QUEUE_GREW) {
            return true;
        }
        // The queue has to grow for a while before a wait is long enough to be an outage.
        long from = whole.leader().map(tenure -> Math.max(onset, tenure.span().from())).orElse(onset);
        Map<Probe.Kind, List<Request>> served = answers.served(new Span(onset, whole.span().to()))
                .filter(request -> request.client().equals(episode.client()) && request.end() >= from)
                .collect(Collectors.groupingBy(Request::kind));
        return episode.calmHost() && served.values().stream().anyMatch(Answers::keptGrowing);
    }

    /** @param total whether the site got no answer at all in this stretch */
    private Phase ofRoute(Stretch stretch, boolean total) {
        Phase routing = stretch.as(OutageCause.ROUTING).at(episode.client(), "");
        Phase stale = stretch.as(OutageCause.STALE_ROUTE).at(episode.client(), "");
        Phase unknown = stretch.as(OutageCause.UNKNOWN);
        // A stretch can also end because a leader or a fault has changed.
        long end = stretch.span().to();
        boolean foundRoute = !stretch.unfinished() && (end < whole.span().to() || end == episode.span().to());
        boolean cutFromLeader = leader.isPresent() && !reach.clientReaches(leader.get());
        boolean othersServed = answers.served(certain(stretch.span()))
                .anyMatch(request -> request.kind() == episode.kind() && !isOwn(request));
        if (leader.isEmpty() && !othersServed && !foundRoute) {
            // Nothing shows that there was a leader to reach.
            return unknown;
        }
        if (!hasPath()) {
            return foundRoute || !total ? unknown : routing;
        }
        if (total && cutFromLeader && othersServed) {
            return foundRoute ? stale : routing;
        }
        if (wentToDeadEnds(stretch.span())) {
            return foundRoute || !cutFromLeader ? stale : routing;
        }
        if (total && proxyLagged(stretch.span(), othersServed)) {
            return stale;
        }
        return total && stretch.unfinished() ? ofLostService(stretch).orElse(unknown) : unknown;
    }

    /** Returns whether any node that the site's clients can use reaches the leader. */
    boolean hasPath() {
        Stream<ServiceInstance> entries = layers.opaque
                ? answers.entries(episode.client()).stream().map(layers::node)
                : layers.nodes().stream();
        return entries.anyMatch(this::leadsOn);
    }

    private boolean leadsOn(ServiceInstance entry) {
        return reach.clientReaches(entry) && leader.map(node -> reach.connects(entry, node)).orElse(true);
    }

    /** Returns whether more requests failed than were slow, and all had gone to nodes cut off from the leader. */
    private boolean wentToDeadEnds(Span period) {
        List<Request> failed = answers.due(period).filter(request -> isOwn(request) && !request.served()).toList();
        return failed.size() > slowAnswers(period)
                && failed.stream().allMatch(request -> request.node() >= 0 && !leadsOn(layers.node(request.node())));
    }

    private long slowAnswers(Span period) {
        return answers.due(period)
                .filter(request -> isOwn(request) && request.served() && request.waited() > episode.resolution())
                .count();
    }

    /** Returns whether a share of the requests was served at once, to the end, and no server failed the others. */
    private boolean isPartlyStale(Span period) {
        Span secondHalf = new Span(period.from() + period.length() / 2, period.to());
        return answers.served(secondHalf).anyMatch(this::isOwn) && slowAnswers(period) == 0 && !hasOwnErrors(period);
    }

    /** Returns whether a proxy stood between the clients and a new leader, and passed no request on to it. */
    private boolean proxyLagged(Span period, boolean othersServed) {
        if (!layers.opaque || leader.isEmpty()) {
            return false;
        }
        Optional<ClusterRecord.Tenure> before = episode.cluster().tenureBefore(onset);
        if (before.isEmpty() || before.get().node() == whole.leader().orElseThrow().node()) {
            return false;
        }
        List<Request> failed = answers.due(period).filter(request -> isOwn(request) && !request.served()).toList();
        List<ServiceInstance> leading = layers.of(leader.get()).members();
        boolean direct = failed.stream()
                .anyMatch(request -> request.node() >= 0 && leading.contains(layers.node(request.node())));
        boolean anyAnswer = answers.served(certain(period))
                .anyMatch(request -> request.client().equals(episode.client()));
        if (failed.isEmpty() || direct || anyAnswer) {
            return false;
        }
        // Timeouts at the end can come from a leader that the proxy has long found.
        Optional<Request> last = failed.reversed().stream().filter(request -> request.end() < period.to()).findFirst();
        boolean turnedAway = last.isPresent() && TURNED_AWAY.test(last.get().reason());
        // A leader that only hangs serves its open requests when it goes on.
        boolean leftBehind = episode.over()
                && failed.stream().anyMatch(request -> request.end() > period.to() + Wait.IN_FLIGHT / 2);
        return othersServed || (turnedAway || leftBehind) && !reachedAServer(certain(period));
    }

    /** Leaves out the end of a period, in which the service may already have been back. */
    private Span certain(Span period) {
        return new Span(period.from(), Math.max(period.from(), period.to() - episode.resolution()));
    }

    /** Returns whether a server failed a request of this period itself, or held one and then served it. */
    private boolean reachedAServer(Span period) {
        long slow = SLOW_COMMIT * episode.resolution();
        boolean held = answers.due(period)
                .anyMatch(request -> isOwn(request) && request.served() && request.waited() > slow);
        return held || hasOwnErrors(period);
    }

    /** Any other answer may be that of a leader that passes its check and does not serve yet. */
    private boolean hasOwnErrors(Span period) {
        return answers.due(period).filter(this::isOwn).map(Request::reason)
                .anyMatch(TURNED_AWAY.or(UNANSWERED).negate());
    }

    /** A service of a Compose project is needed if its loss alone stops every site until the heal. */
    private Optional<Phase> ofLostService(Stretch stretch) {
        boolean anyServed = answers.served(stretch.span()).anyMatch(request -> request.kind() == episode.kind());
        if (leader.isEmpty() || anyServed) {
            return Optional.empty();
        }
        return reach.onlyLostLayer().map(layer -> layer.members().getFirst())
                .map(lost -> stretch.as(OutageCause.LAYOUT).at(lost.region(), Layers.name(lost)));
    }
}
