package dev.longhaul.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Transport.Call;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 0 leads, and the others forward to it if the request allows that. */
class DetourAimTest {
    private static final long SECOND = 1_000_000_000;
    private static final long RTT = SECOND / 50;
    private static final Call WRITE = new Call.Put("key", "value", SECOND);

    private record Sent(int node, Call call, boolean forwardable) {}

    private final VirtualNodes clock = new VirtualNodes();
    private final Transport timers = clock.of(0, _ -> {});
    private final List<Sent> sent = new ArrayList<>();
    private final Set<Integer> unreachable = new HashSet<>();
    /** The followers that redirect even a request that they may forward. */
    private final Set<Integer> redirecting = new HashSet<>();
    private NodeChooser aim;
    private Transport routed;

    private final class Wire extends ForwardingTransport {
        private boolean forwardable;

        Wire() {
            super(timers);
        }

        @Override
        public void allowForwarding() {
            forwardable = true;
        }

        @Override
        public Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
            sent.add(new Sent(node, call, forwardable));
            if (unreachable.contains(node)) {
                return schedule(patience, () -> exchange.failed(true));
            }
            boolean serves = node == 0 || call instanceof Call.Status || forwardable && !redirecting.contains(node);
            Answer answer = new Answer(serves ? Answer.Kind.DONE : Answer.Kind.NOT_LEADER, 1, 0, 0, "");
            return schedule(RTT, () -> exchange.answered(answer));
        }
    }

    @BeforeEach
    void startClient() {
        LoadSite site = new LoadSite("c1", List.of(new LoadSite.ClientSite("eu", List.of(RTT, RTT, RTT))), clock::now,
                () -> "t1", () -> 0, _ -> {}, OptionalLong.empty(), true, false, false, true, false, _ -> {});
        Transport direct = new Wire();
        aim = NodeChooser.of(site, 0, direct, (_, _) -> new Wire(),
                new NodeChooser.Search(Scouts.PAUSE, LeaderAim.AVOID, _ -> false, SECOND / 10, "run-"), () -> {});
        routed = aim.route(direct);
        aim.start();
        pass(1);
        write();
    }

    private void pass(long seconds) {
        clock.runTo(clock.now() + seconds * SECOND);
    }

    /** Returns the answer, or {@link Answer#NONE} after a timeout of 1 s. */
    private Answer write() {
        int node = aim.node();
        long begun = clock.now();
        Answer[] result = {Answer.NONE};
        routed.send(node, WRITE, SECOND, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                result[0] = answer;
            }

            @Override
            public void failed(boolean reached) {
                aim.failed(node, begun);
            }
        });
        pass(2);
        return result[0];
    }

    private void cutLeaderOff() {
        unreachable.add(0);
        redirecting.add(1);
        write();
    }

    private List<Sent> checks() {
        return sent.stream().filter(one -> one.call() instanceof Call.Put && one.call() != WRITE).toList();
    }

    @Test
    void aServedClientSendsNoCheckAndAllowsNoForwarding() {
        pass(10);

        assertThat(checks()).isEmpty();
        assertThat(sent).contains(new Sent(0, WRITE, false)).noneMatch(Sent::forwardable);
    }

    @Test
    void aClientMovesToTheNodeThatForwardsButVerifiesNothingThere() {
        cutLeaderOff();

        assertThat(write().done()).isTrue();
        assertThat(sent).filteredOn(one -> one.call() == WRITE).last().isEqualTo(new Sent(2, WRITE, true));
        assertThat(aim.withoutDetours().node()).isEqualTo(Belief.NOBODY);
        assertThat(checks()).allMatch(check -> ((Call.Put) check.call()).key().startsWith("run-"));
    }

    @Test
    void aClientReturnsToTheLeaderAndStopsChecking() {
        cutLeaderOff();
        unreachable.clear();
        pass(3);
        sent.clear();

        write();
        pass(10);

        assertThat(sent).filteredOn(one -> !(one.call() instanceof Call.Status))
                .containsExactly(new Sent(0, WRITE, false));
    }

    @Test
    void aForwardedWriteThatIsRedirectedMayHaveBeenApplied() {
        cutLeaderOff();
        redirecting.add(2);

        assertThat(write().kind()).isEqualTo(Answer.Kind.UNKNOWN);
    }

    @Test
    void aClientLeavesADetourThatFails() {
        cutLeaderOff();
        unreachable.add(2);
        redirecting.clear();

        write();

        assertThat(aim.node()).isEqualTo(1);
    }

    @Test
    void aLeaderThatAnswersWithErrorsGetsNoChecks() {
        for (int failure = 0; failure < 10; failure++) {
            aim.lost(0);
            pass(1);
        }

        assertThat(checks()).isEmpty();
    }

    @Test
    void withoutAWayEachNodeGetsAtMostOneCheckASecond() {
        redirecting.add(2);
        cutLeaderOff();
        sent.clear();

        pass(20);

        assertThat(aim.node()).isEqualTo(Belief.NOBODY);
        assertThat(checks()).filteredOn(check -> check.node() == 1).hasSizeBetween(19, 20);
    }
}
