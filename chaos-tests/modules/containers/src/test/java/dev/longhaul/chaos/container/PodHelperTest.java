package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.PodHelper.Reply;
import dev.longhaul.chaos.container.PodHelper.Signal;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The harness's side of the helper protocol, against a helper whose clock has a planted offset. */
class PodHelperTest {
    private static final long SECOND = 1_000_000_000L;

    private LineChannel channel = new LineChannel("the pod", command -> {});
    private final PodHelper helper = new PodHelper(channel);

    @ParameterizedTest
    @ValueSource(longs = {0, -342_000_000, 3 * SECOND})
    void theEstimateOfAPlantedOffsetIsRightWithinItsError(long planted) {
        long offset = ClockOffset.local().offset() - planted;
        channel = new LineChannel("the pod", command -> {
            long wall = System.nanoTime() - offset;
            channel.receive(String.format(Locale.ROOT, "%d.%06d yes\n", wall / SECOND, wall % SECOND / 1000));
        });
        long before = System.nanoTime();

        ClockOffset clock = new PodHelper(channel).clock();

        assertThat(Math.abs(clock.offset() - offset)).isLessThanOrEqualTo(clock.error());
        assertThat(clock.error()).isLessThan(System.nanoTime() - before + 2_000);
    }

    @Test
    void aSteppedClockReplacesOlderBounds() {
        assertThat(new ClockOffset(10, 30).narrowedBy(new ClockOffset(20, 50))).isEqualTo(new ClockOffset(20, 30));
        assertThat(new ClockOffset(10, 30).narrowedBy(new ClockOffset(40, 50))).isEqualTo(new ClockOffset(10, 30));
    }

    @Test
    void repliesAreMatchedInOrderHoweverTheStreamIsSplit() {
        CompletableFuture<Reply> first = helper.send(Signal.STOP);
        CompletableFuture<Reply> second = helper.send(Signal.KILL);

        channel.receive("12.000034 ye");
        assertThat(first).isNotDone();
        channel.receive("s\n13,500000 no\n");

        assertThat(first.join()).returns(true, Reply::succeeded).returns(12_000_034_000L, Reply::wall);
        assertThat(second.join()).returns(false, Reply::succeeded).returns(13_500_000_000L, Reply::wall);
    }

    @Test
    void theHelperListsTheAddressesToWhichTcpRetransmits() {
        Iterator<String> replies = List.of("1.0 to,10.0.0.2,10.0.0.3\n", "2.0 to\n").iterator();
        channel = new LineChannel("the pod", command -> channel.receive(replies.next()));

        assertThat(new PodHelper(channel).retransmittingTo()).containsExactly("10.0.0.2", "10.0.0.3");
        assertThat(new PodHelper(channel).retransmittingTo()).isEmpty();
    }

    @Test
    void aLostConnectionFailsPendingAndLaterRequests() {
        CompletableFuture<Reply> pending = helper.send(Signal.KILL);

        channel.disconnect();

        assertThatThrownBy(() -> PodHelper.await(pending)).hasMessageContaining("was lost");
        assertThatThrownBy(helper::nodeAlive).isInstanceOf(EngineException.class).hasMessageContaining("was lost");
    }
}
