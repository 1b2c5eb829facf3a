package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** What Longhaul's own nodes do, and why: their events, with what the protocol makes certain of each. */
final class NodeMoments {
    private final Scene scene;
    private final Standings nodes;
    private final Names names;

    NodeMoments(Scene scene) {
        this.scene = scene;
        this.nodes = scene.nodes;
        this.names = scene.names;
    }

    /** Empty where nothing changed that matters to somebody who watches. */
    Optional<String> tell(NodeChange step) {
        Role was = step.before().role();
        Role is = step.after().role();
        boolean fresh = step.after().term() > step.before().term();
        if (!step.after().up()) {
            return Optional.empty();
        } else if (is == Role.Leader && (was != Role.Leader || fresh)) {
            return Optional.of(leads(step));
        } else if (is == Role.Candidate && (was != Role.Candidate || fresh)) {
            return Optional.of(stands(step));
        } else if (is == Role.PreCandidate && step.one(RunEvent.RoleChanged.class).isPresent()) {
            return Optional.of(asks(step));
        } else if (was == Role.Leader && is != Role.Leader) {
            return Optional.of(stepsDown(step));
        } else if (step.after().leader() >= 0 && (step.after().leader() != step.before().leader()
                || step.after().leaderTerm() != step.before().leaderTerm())) {
            return Optional.of(follows(step));
        } else if (fresh || is != was) {
            return hears(step);
        }
        return step.after().leads() && step.one(RunEvent.FirstCommit.class).isPresent()
                ? Optional.of(commits(step))
                : refuses(step);
    }

    private String leads(NodeChange step) {
        long term = step.after().term();
        List<Integer> voters = voters(step.node(), term, step.t());
        String quorum = "a quorum (" + nodes.quorum() + ")";
        String votes = voters.isEmpty()
                ? " It has the votes of " + quorum + "."
                : " Its own vote and "
                        + (voters.size() == 1 ? names.node(voters.get(0)) + "’s" : "those of " + names.all(voters))
                        + " make " + quorum + ".";
        List<Integer> others = scene.leaders(step.t()).stream().filter(l -> l != step.node()).toList();
        String stale = others.isEmpty()
                ? ""
                : " " + Names.capital(names.all(others)) + (others.size() == 1 ? " still acts" : " still act")
                        + " as leader too.";
        return first(step) + " becomes leader in term " + term + scene.after(step.t()) + "."
                + (nodes.members() == 1 ? "" : votes) + stale;
    }

    /** Whose votes made the node the leader of {@code term} at {@code t}; empty where it may have been these or those. */
    List<Integer> voters(int node, long term, long t) {
        OptionalLong stood = since(node, Role.Candidate, term, t);
        return stood.isEmpty() ? List.of() : scene.certain.voted(node, term, stood.getAsLong(), t);
    }

    /** When a node took a role in {@code term}, the last time before {@code t}. */
    private OptionalLong since(int node, Role role, long term, long t) {
        return nodes.steps.stream()
                .filter(s -> s.node() == node && s.t() < t && s.after().role() == role && s.after().term() == term
                        && s.one(RunEvent.RoleChanged.class).isPresent())
                .mapToLong(NodeChange::t).reduce((a, b) -> b);
    }

    private String stands(NodeChange step) {
        long term = step.after().term();
        String before;
        if (step.before().role() == Role.PreCandidate) {
            OptionalLong asked = since(step.node(), Role.PreCandidate, step.before().term(), step.t());
            List<Integer> yes = asked.isEmpty()
                    ? List.of()
                    : scene.certain.willing(step.node(), asked.getAsLong(), step.t());
            before = (yes.isEmpty()
                    ? "A quorum grants the pre-vote"
                    : Names.capital(names.all(yes))
                            + (yes.size() == 1 ? " grants" : " grant") + " the pre-vote")
                    + ". ";
        } else {
            before = scene.protects("prevote")
                    ? ""
                    : silence(step).map(s -> first(step) + " has not heard " + s + ". ").orElse("");
        }
        String stands = before + first(step) + " becomes a candidate in term " + term + ". ";
        int more = nodes.majority() - 1;
        List<Integer> rivals = rivals(step.node(), term, step.t());
        boolean undecided = nodes.which(step.t(), Standing::up).stream()
                .allMatch(other -> other == step.node() || rivals.contains(other) || !nodes.votes(other));
        return stands + (more == 0
                ? "Its own vote is enough."
                : "It votes for itself and needs " + TimeWords.number(more) + " more " + (more == 1 ? "vote" : "votes")
                        + ".")
                + (rivals.isEmpty()
                        ? ""
                        : " " + Names.capital(names.all(rivals))
                                + (rivals.size() == 1 ? " is also a candidate" : " are also candidates")
                                + " in this term."
                                + (undecided
                                        ? " The vote is split: every running "
                                                + (scene.world.nonVoters().isEmpty() ? "node" : "voter")
                                                + " has voted for itself."
                                        : ""));
    }

    /** Who else has stood in a term by then. */
    private List<Integer> rivals(int node, long term, long t) {
        return IntStream.range(0, nodes.members())
                .filter(other -> other != node && since(other, Role.Candidate, term, t + 1).isPresent()).boxed()
                .toList();
    }

    private String asks(NodeChange step) {
        String question = " starts a pre-vote, asking whether the other nodes would vote for it.";
        if (step.before().role() == Role.Candidate) {
            long term = step.before().term();
            boolean won = nodes.steps.stream()
                    .anyMatch(s -> s.t() <= step.t() && s.after().leads() && s.after().term() == term);
            return (won ? first(step) + " lost the election of term " : "No node has won the election of term ") + term
                    + ". " + first(step) + question;
        }
        if (step.before().role() == Role.PreCandidate) {
            return first(step) + " did not get a quorum in its pre-vote and tries again.";
        }
        boolean second = step.before().leader() >= 0 && nodes.which(step.t() - 1, Standing::up).stream()
                .anyMatch(other -> nodes.at(other, step.t() - 1).role() == Role.PreCandidate);
        if (second) {
            return silence(step).map(s -> first(step) + " has not heard " + s + " and also starts a pre-vote.")
                    .orElseThrow();
        }
        return silence(step).map(s -> first(step) + " has not heard " + s + ".")
                .orElse(first(step) + " has no leader.") + " " + first(step) + question;
    }

    /** Since when a node can have heard no leader: no longer than it is told to wait, or since the last moment at which one could reach it. */
    private Optional<String> silence(NodeChange step) {
        Standing before = step.before();
        long waited = scene.trial.cell().timeouts().least();
        int leader = before.leader();
        if (leader < 0) {
            boolean never = scene.nodes.of(step.node()).stream()
                    .noneMatch(s -> s.t() >= before.since() && s.t() < step.t() && s.leader() >= 0);
            return never && before.since() > scene.nodes.of(step.node()).get(0).t()
                    ? Optional
                            .of("from a leader since it started " + TimeWords.text(step.t() - before.since()) + " ago")
                    : Optional.empty();
        }
        long quiet = Math.max(waited, step.t() - lastWord(leader, step.node(), step.t()));
        return Optional.of("from " + names.node(leader) + " for at least " + TimeWords.atLeast(quiet));
    }

    /** The latest moment at which something of {@code leader} can have arrived; {@code t} where nothing kept it from speaking. */
    private long lastWord(int leader, int node, long t) {
        long cut = scene.ways.cuts.stream()
                .filter(c -> c.from() == leader && c.to() == node && c.begin() <= t && c.end() >= t)
                .mapToLong(c -> c.begin() + scene.ways.delay(leader, node, c.begin())).min().orElse(t);
        Standing then = nodes.at(leader, t);
        long died = then.up() ? t : then.since() + 2 * scene.ways.delay(leader, node, then.since());
        return Math.min(t, Math.min(cut, died));
    }

    private String stepsDown(NodeChange step) {
        if (step.after().term() > step.before().term()) {
            List<Integer> newer = scene.leaders(step.t());
            long since = newer.isEmpty() ? 0 : ledSince(newer.get(0), step.t());
            return first(step) + " learns of term " + step.after().term() + " and steps down."
                    + (newer.isEmpty()
                            ? ""
                            : " " + first(step) + " was a stale leader for " + TimeWords.text(step.t() - since) + ".");
        }
        return scene.protects("checkquorum")
                ? first(step) + " has not heard from a quorum for "
                        + (scene.trial.cell().timeouts().adaptive() ? "at least " : "")
                        + TimeWords.text(scene.timer.quorumTimeout(scene.trial.cell().timeouts()))
                        + " and steps down ("
                        + (scene.timer == FollowerTimer.LAST_CONTACT ? "leader lease" : "CheckQuorum")
                        + "), because the other nodes may have elected a new leader."
                : first(step) + " steps down as leader.";
    }

    /** Since when a node has led without a break. */
    long ledSince(int node, long t) {
        long since = t;
        List<Standing> known = nodes.of(node);
        for (int i = known.size() - 1; i >= 0; i--) {
            if (known.get(i).t() <= t) {
                if (!known.get(i).leads()) {
                    break;
                }
                since = known.get(i).t();
            }
        }
        return since;
    }

    private String follows(NodeChange step) {
        int leader = step.after().leader();
        long term = step.after().leaderTerm();
        List<Integer> following = nodes.following(step.t(), leader, term);
        int known = following.size();
        boolean now = nodes.votes(step.node()) && following.stream().filter(nodes::votes).count() == nodes.majority();
        return first(step) + " hears from " + names.node(leader) + " and accepts it as leader."
                + (known == nodes.members()
                        ? " All " + known + " nodes now agree on the leader."
                        : now
                                ? " A quorum now follows " + names.node(leader)
                                        + scene.after(step.t()) + "."
                                : "");
    }

    private Optional<String> hears(NodeChange step) {
        long term = step.after().term();
        for (int other : nodes.which(step.t(), s -> s.up() && s.role() == Role.Candidate && s.term() == term)) {
            Optional<NodeChange> won = nodes.steps.stream().filter(s -> s.node() == other && s.t() > step.t()
                    && s.after().leads() && s.after().term() == term && !s.before().leads()).findFirst();
            if (won.isPresent() && voters(other, term, won.get().t()).contains(step.node())) {
                return Optional
                        .of(node(step) + " receives " + names.node(other) + "’s vote request"
                                + (step.before().role() == Role.Follower ? "" : ", abandons its own campaign")
                                + " and grants its vote.")
                        .map(Names::capital);
            }
        }
        return step.after().term() > step.before().term()
                ? Optional.of(first(step) + " learns that term " + term + " has begun.")
                : Optional.empty();
    }

    /** Told of those who have a leader; old questions that a cut held back say nothing to anybody. */
    private Optional<String> refuses(NodeChange step) {
        int leader = step.after().leader();
        return step.one(RunEvent.PreVoteRefused.class).filter(refused -> leader >= 0)
                .map(refused -> first(step)
                        + (leader == step.node()
                                ? ", the leader,"
                                : ", which still follows " + names.node(leader) + ",")
                        + " rejects " + names.node(refused.candidate()) + "’s pre-vote.");
    }

    private String commits(NodeChange step) {
        return first(step) + " commits its first log entry and can now acknowledge writes.";
    }

    private String node(NodeChange step) {
        return names.node(step.node());
    }

    private String first(NodeChange step) {
        return names.first(step.node());
    }
}
