package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.animation.SentMessage.Kind;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.List;

/** The messages between Longhaul's own nodes that follow from what these reported. */
final class SentMessages {
    private final Scene scene;
    private final List<SentMessage> messages = new ArrayList<>();
    /** When each node asked for votes last, in advance or in earnest. */
    private final long[] asked;

    private SentMessages(Scene scene) {
        this.scene = scene;
        this.asked = new long[scene.nodes.members()];
    }

    /** None of a product: nobody here knows what its nodes say to each other. */
    static List<SentMessage> of(Scene scene) {
        SentMessages found = new SentMessages(scene);
        if (scene.own) {
            scene.nodes.steps.forEach(found::take);
        }
        return found.messages;
    }

    private void take(NodeChange step) {
        Role is = step.after().role();
        boolean changed = is != step.before().role() || step.after().term() > step.before().term();
        for (RunEvent.PreVoteRefused refused : step.all(RunEvent.PreVoteRefused.class)) {
            fly(step.node(), refused.candidate(), step.t(), Kind.NO);
        }
        if (!step.after().up() || is == Role.Follower || !changed) {
            return;
        }
        if (is == Role.Leader || is == Role.Candidate && step.before().role() == Role.PreCandidate) {
            answers(step);
        }
        for (int other = 0; other < scene.nodes.members(); other++) {
            if (other != step.node()) {
                fly(step.node(), other, step.t(), is == Role.Leader ? Kind.LEAD : Kind.ASK);
            }
        }
        asked[step.node()] = step.t();
    }

    private void answers(NodeChange step) {
        List<Integer> yes = step.after().role() == Role.Leader
                ? scene.certain.voted(step.node(), step.after().term(), asked[step.node()], step.t())
                : scene.certain.willing(step.node(), asked[step.node()], step.t());
        for (int other : yes) {
            long leave = Math.max(asked[step.node()],
                    step.t() - scene.ways.delay(other, step.node(), step.t()));
            messages.add(new SentMessage(other, step.node(), leave, step.t(), Kind.YES, true));
        }
    }

    private void fly(int from, int to, long t, Kind kind) {
        long arrive = t + scene.ways.delay(from, to, t);
        boolean arrives = scene.ways.open(from, to, t, arrive) && scene.nodes.up(to, t, arrive);
        messages.add(new SentMessage(from, to, t, arrive, kind, arrives));
    }
}
