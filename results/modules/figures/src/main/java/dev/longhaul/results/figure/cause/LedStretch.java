package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.cause.Answers.Request;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says why a site's clients waited although the cluster had a leader, from what each site's requests got. */
final class LedStretch {
    /** A server that answers so has got the request, and has failed it itself. */
    private static final Pattern OWN_ERROR = Pattern.compile("(4\\d\\d|500)\\b.*");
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
        Stretch uncommitted = whole.until(firstServed(request -> request.kind() == Probe.Kind.WRITE));
        Optional<ServiceInstance> replica = awaitedReplica(uncommitted.span());
        if (replica.isEmpty()) {
            return ofClients(whole);
        }
        List<Phase> phases = new ArrayList<>();
        phases.add(uncommitted.as(OutageCause.REPLICA).at(replica.get().region(), Layers.name(replica.get())));
        if (uncommitted.span().to() < whole.span().to()) {
            phases.addAll(ofClients(whole.from(uncommitted.span().to())));
        }
        return phases;
    }

    /** Returns when the first such request since the fault was served, but no time outside the stretch. */
    private long firstServed(Predicate<Request> chosen) {
        Span span = whole.span();
        // A request that was due just before the fault took effect can still have got through.
        Span sinceFault = new Span(Math.min(episode.inEffect(span.from()), span.to()), span.to());
        long first = answers.served(sinceFault).filter(chosen).mapToLong(Request::end).min().orElse(span.to());
        return Math.max(span.from(), first);
    }

    /** Returns the replica for which the leader, or the database below it, waited in a period without any commit. */
    private Optional<ServiceInstance> awaitedReplica(Span period) {
        // A new leader's first commit can take a few round trips more, and longer still on a busy host.
        long slowCommit = (episode.calmHost() ? 1 : 2) * SLOW_COMMIT * episode.resolution();
        if (leader.isEmpty() || period.length() <= slowCommit) {
            return Optional.empty();
        }
        // A leader that goes on to step down may just have been slow to notice that it had no quorum.
        boolean stepsDown = whole.leader().orElseThrow().span().to() <= period.to();
        if (stepsDown && layers.primary.isEmpty()) {
            return Optional.empty();
        }
        for (String site : layers.topology.clients()) {
            if (reach.reaches(site, leader.get()) && onlyWritesHung(site, period)) {
                return reach.missingPeers(layers.primary.orElse(leader.get())).stream().findFirst();
            }
        }
        return Optional.empty();
    }

    /** Served reads show that the path to the leader works, and that it is not too busy to answer. */
    private boolean onlyWritesHung(String site, Span period) {
        Optional<Request> first = answers.due(period)
                .filter(request -> request.client().equals(site) && request.kind() == Probe.Kind.WRITE).findFirst();
        if (first.isEmpty() || first.get().waited() <= episode.resolution()) {
            return false;
        }
        Span hung = new Span(first.get().due(), Math.min(first.get().end(), period.to()));
        return answers.served(hung).anyMatch(request -> request.client().equals(site)
                && request.kind() == Probe.Kind.READ
                && request.end() < period.to() - Wait.IN_FLIGHT);
    }

    private List<Phase> ofClients(Stretch stretch) {
        long served = Math.max(stretch.span().from(), firstServed(this::isOwn));
        if (!waitsKeptGrowing()) {
            return List.of(ofRoute(stretch, served >= stretch.span().to() - episode.resolution()));
        }
        String site = leader.map(ServiceInstance::region).orElse("");
        // Until the first answer, a queue and a stale route look the same.
        Stretch unanswered = stretch.until(served);
        if (unanswered.span().length() <= episode.resolution()) {
            return List.of(stretch.as(OutageCause.OVERLOAD).at(site, ""));
        }
        return List.of(
                wentToDeadEnds(unanswered.span()) ? ofRoute(unanswered, true) : unanswered.as(OutageCause.UNKNOWN),
                stretch.from(served).as(OutageCause.OVERLOAD).at(site, ""));
    }

    private boolean isOwn(Request request) {
        return request.client().equals(episode.client()) && request.kind() == episode.kind();
    }

    private boolean waitsKeptGrowing() {
        // The queue has to grow for a while before a wait is long enough to be an outage.
        long from = whole.leader().map(tenure -> Math.max(onset, tenure.span().from())).orElse(onset);
        List<Request> served = answers.served(new Span(onset, whole.span().to())).filter(this::isOwn)
                .filter(request -> request.end() >= from).toList();
        return episode.calmHost() && Answers.keptGrowing(served);
    }

    /** @param total whether the site got no answer at all in this stretch */
    private Phase ofRoute(Stretch stretch, boolean total) {
        Phase routing = stretch.as(OutageCause.ROUTING).at(episode.client(), "");
        Phase stale = stretch.as(OutageCause.STALE_ROUTE).at(episode.client(), "");
        Phase unknown = stretch.as(OutageCause.UNKNOWN);
        boolean foundRoute = !stretch.unfinished() && whole.leader().map(tenure -> tenure.span().to())
                .orElse(Long.MAX_VALUE) > stretch.span().to();
        if (!hasPath()) {
            return foundRoute || !total ? unknown : routing;
        }
        boolean cutFromLeader = leader.isPresent() && !reach.clientReaches(leader.get());
        boolean othersServed = answers.served(stretch.span())
                .anyMatch(request -> request.kind() == episode.kind() && !isOwn(request));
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

    /** Returns whether requests failed, and all of those had gone to nodes that are cut off from the leader. */
    private boolean wentToDeadEnds(Span period) {
        List<Request> failed = answers.due(period).filter(request -> isOwn(request) && !request.served()).toList();
        return !failed.isEmpty()
                && failed.stream().allMatch(request -> request.node() >= 0 && !leadsOn(layers.node(request.node())));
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
        Span certain = new Span(period.from(), Math.max(period.from(), period.to() - episode.resolution()));
        boolean anyAnswer = answers.served(certain).anyMatch(request -> request.client().equals(episode.client()));
        boolean ownErrors = failed.stream().anyMatch(request -> OWN_ERROR.matcher(request.reason()).matches());
        return !failed.isEmpty() && !direct && !anyAnswer && (othersServed || !ownErrors);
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
