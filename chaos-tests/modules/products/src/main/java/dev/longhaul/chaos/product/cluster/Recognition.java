package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Poll;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogDiary.Finding;
import dev.longhaul.chaos.product.log.LogDiary.Page;
import dev.longhaul.chaos.product.log.LogForm;
import dev.longhaul.chaos.product.log.LogRule;
import dev.longhaul.chaos.product.log.NodeStory.Present;
import dev.longhaul.chaos.product.log.Shape;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Holds what was read of the nodes' logs, and of their answers to polls, to what they say to clients: whoever leads has to be seen to lead, and enough
 * nodes to follow it. Else every leader would come too late, or never, and the system would pay for it.
 */
final class Recognition {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final long PAUSE_MILLIS = 50;
    private static final String NEVER = "leader not detected: ";

    private final DescribedNodes cluster;
    private final int size;
    private final long within;

    /** @param within nanoseconds that logs and polls have for it */
    Recognition(DescribedNodes cluster, int size, long within) {
        this.within = within;
        this.cluster = cluster;
        this.size = size;
    }

    /** Asks the nodes who leads; empty where that cannot be said. */
    interface Leader<T> {
        T now() throws InterruptedException;
    }

    /** Waits until the first leader is seen to lead, and to be followed; where several say that they lead, one of them. */
    void awaitFirst(Leader<List<Integer>> leaders) throws InterruptedException {
        for (long begun = System.nanoTime();; Thread.sleep(PAUSE_MILLIS)) {
            List<Integer> now = leaders.now();
            if (now.stream().anyMatch(node -> leads(node) && isFollowed(node))) {
                return;
            }
            if (System.nanoTime() - begun > within) {
                Optional<Integer> seen = now.stream().filter(this::leads).findFirst();
                throw seen.isPresent() ? unfollowed(seen.get()) : unseen(now.get(0));
            }
        }
    }

    /** The same of a later one, in a later term. How soon others follow it then is the system's matter. */
    void awaitNext(Leader<OptionalInt> leader) throws InterruptedException {
        for (long begun = System.nanoTime();; Thread.sleep(PAUSE_MILLIS)) {
            OptionalInt now = leader.now();
            if (now.isEmpty() || leads(now.getAsInt())
                    && (cluster.leaderships().areCounted() || sameTerm(now.getAsInt()).isEmpty())) {
                return;
            }
            if (System.nanoTime() - begun > within) {
                throw leads(now.getAsInt()) ? unchanged(now.getAsInt()) : unseen(now.getAsInt());
            }
        }
    }

    private Optional<Present> present(int node) {
        return cluster.life(node).flatMap(DescribedWatch::present);
    }

    private boolean follows(int node, int leader) {
        long term = present(leader).map(Present::leaderTerm).orElse(-1L);
        return present(node).filter(seen -> seen.leader() == leader && seen.leaderTerm() == term).isPresent();
    }

    private boolean leads(int node) {
        return present(node).filter(Present::leads).isPresent() && follows(node, node);
    }

    private boolean isFollowed(int leader) {
        List<Integer> voting = IntStream.range(0, size).filter(node -> cluster.names.role(node).votes()).boxed()
                .toList();
        int enough = cluster.system().roles().alone() ? 1 : voting.size() / 2 + 1;
        return voting.stream().filter(node -> follows(node, leader)).count() >= enough;
    }

    /** Another node that has led in the leader's term, or a later one. */
    private OptionalInt sameTerm(int leader) {
        long term = present(leader).map(Present::leaderTerm).orElse(0L);
        return IntStream.range(0, size).filter(node -> node != leader)
                .filter(node -> cluster.leaderships().term(node).orElse(0) >= term).findFirst();
    }

    private DescriptorFailure unchanged(int leader) {
        int other = sameTerm(leader).orElse(leader);
        return log(rule(Role.Leader).map(rule -> rule + ".term").orElse(".lines"), "the term did not increase after a"
                + " failover. According to this rule, n" + leader + " is the leader in term "
                + present(leader).map(Present::leaderTerm).orElse(0L) + ", but n" + other
                + " was already the leader in term " + cluster.leaderships().term(other).orElse(0)
                + ". If the system has no terms, use 'term: next' to count them.");
    }

    private DescriptorFailure never(String key, String what) {
        return new DescriptorFailure(Reason.own(NEVER).then(log(key, what).reason()));
    }

    private DescriptorFailure log(String key, String what) {
        return new DescriptorFailure(cluster.system().spots().at("roles.log" + key),
                what);
    }

    /** The first rule that gives the role, as a key under {@code roles.log}. */
    private Optional<String> rule(Role role) {
        List<LogRule> rules = rules();
        return IntStream.range(0, rules.size()).filter(i -> rules.get(i).role().equals(Optional.of(role)))
                .mapToObj(Recognition::rule).findFirst();
    }

    private static String rule(int number) {
        return ".lines[" + (number + 1) + "]";
    }

    private List<LogRule> rules() {
        return cluster.system().roles().log().map(LogForm::rules).orElse(List.of());
    }

    /** The leader's own log has not said so. */
    private DescriptorFailure unseen(int leader) {
        if (cluster.system().roles().log().isEmpty()) {
            return new DescriptorFailure(NEVER + cluster.system().spots().at("roles"), "n" + leader
                    + " is the leader, but only a log can show when a node becomes leader. Polls show only which leader"
                    + " a node follows. Add 'log' under 'roles'.");
        }
        Page page = cluster.life(leader).flatMap(DescribedWatch::page).orElseThrow();
        boolean json = cluster.system().roles().log().orElseThrow().line().isEmpty();
        String who = "n" + leader + " is the leader, but Longhaul cannot see that in the node's log. ";
        if (page.parted() == 0) {
            return never(json ? "" : ".line", who + (json
                    ? "None of the " + page.lines() + " log lines is JSON. Use 'line' to parse plain-text lines."
                    : "This pattern matches none of the " + page.lines() + " log lines."));
        }
        if (page.worded() == 0) {
            return never(json ? ".message" : ".line", who + "This key selects no message text. A log line has the form "
                    + page.shape());
        }
        List<Integer> leading = new ArrayList<>();
        for (int rule = 0; rule < rules().size(); rule++) {
            if (rules().get(rule).role().equals(Optional.of(Role.Leader))) {
                leading.add(rule);
            }
        }
        for (int rule : leading) {
            if (page.of(rule) == Finding.NO_STAMP || page.of(rule) == Finding.OTHER_TIME) {
                return never(json ? ".time" : ".line", who + (page.of(rule) == Finding.NO_STAMP
                        ? "This key selects no timestamp such as 2026-01-31T12:00:00.123Z"
                        : "The timestamp is not the current time, so the log may use another time zone")
                        + (json ? ". A log line has the form " + page.shape() : ""));
            }
        }
        if (leading.isEmpty()) {
            return never(".lines", who + "No entry under 'lines' has 'role: Leader'.");
        }
        return leading.stream().allMatch(rule -> page.of(rule) == Finding.NOTHING)
                ? never(rule(leading.get(0)) + ".text", who + "No log line matched this pattern for 'role: Leader'.")
                : never(rule(page.role()), who + "A later log line matched this entry and removed the leader role.");
    }

    /** Too few others are seen to follow it. */
    private DescriptorFailure unfollowed(int leader) throws InterruptedException {
        List<Poll> polls = cluster.system().roles().polls();
        int other = IntStream.range(0, size).filter(node -> !follows(node, leader)).findFirst().orElse(leader);
        String who = "n" + leader + " is the leader, but Longhaul cannot see that n" + other + " follows it. ";
        for (int i = 0; i < polls.size(); i++) {
            Optional<String> wrong = misread(other, polls.get(i));
            if (wrong.isPresent()) {
                return new DescriptorFailure(cluster.system().spots().at("roles.polls[" + (i + 1) + "].leader"),
                        who + wrong.get());
            }
        }
        Page page = cluster.life(leader).flatMap(DescribedWatch::page).orElseThrow();
        for (int rule = 0; rule < rules().size(); rule++) {
            boolean leads = rules().get(rule).role().equals(Optional.of(Role.Leader));
            if (leads && page.of(rule) == Finding.NO_TERM) {
                return log(rule(rule) + ".term", who + "This key selects no number for the leader's term. A log line"
                        + " has the form " + page.shape());
            }
        }
        long its = present(other).map(Present::term).orElse(0L);
        long term = present(leader).map(Present::leaderTerm).orElse(0L);
        return its > term
                ? log(rule(Role.Leader).orElse(""), who + "The follower is in term " + its
                        + ", but this entry gives the leader term " + term + ".")
                : new DescriptorFailure(cluster.system().spots().at("roles"),
                        who + "No log line with a (?<leader>...) group and no poll identified the follower's leader."
                                + " If a leader of this system does not need a quorum, set 'majority: no'.");
    }

    /** What is wrong with a node's answer to a poll; empty if it names a node. */
    private Optional<String> misread(int node, Poll poll) throws InterruptedException {
        HttpAsked asked = cluster.names.request(poll.ask(), cluster.names.of(node));
        HttpAnswer answer;
        try {
            answer = cluster.send(node, asked, PATIENCE);
        } catch (IOException silent) {
            return Optional.of("The follower did not respond to " + cluster.shown(asked));
        }
        String named = poll.leader().map(answer::text).orElse("");
        if (poll.when().holds(answer, cluster.names.of(node)) && cluster.named(named) >= 0) {
            return Optional.empty();
        }
        return Optional.of((named.isEmpty() ? "This key selects nothing" : "This key selects no node name")
                + " in the response to " + cluster.shown(asked) + ", which has " + Shape.of(answer)
                + Shape.place(answer.json(), text -> cluster.named(text) >= 0)
                        .map(place -> ". The response has a node name at " + place).orElse(""));
    }
}
