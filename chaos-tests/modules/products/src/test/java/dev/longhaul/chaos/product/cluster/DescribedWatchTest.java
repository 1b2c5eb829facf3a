package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.container.ClockOffset;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.text.yaml.Yaml;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is learnt from a node's log, and how exactly; the node is a list of lines. */
@Timeout(60)
class DescribedWatchTest {
    private static final long MILLI = 1_000_000;
    private static final String SYSTEM = """
            title: Made up
            version: 1
            licence: none
            processes:
              node:
                images: [none]
                ports: {api: clients}
                command: [/node]
            secrets: {seal: 16}
            ready: {ask: GET /ready, within: 1 ms}
            roles:
              log:
                line: '^(?<time>\\S+) (?<message>.*)$'
                lines: [{text: 'leads in (?<term>\\d+)', role: Leader}]
              POLLS
            clients:
              operations:
                status: {ask: GET /leader, answers: [{is: done}]}
                put: {ask: PUT /key, answers: [{is: done}]}
                get: {ask: GET /key, answers: [{is: done}]}
            """;

    private final List<Long> errors = new ArrayList<>();
    private final List<RunEvent> events = new ArrayList<>();

    private static DescribedDeployment cluster(String polls) {
        SystemDescriptor system = SystemReader.read("made-up.yaml", "made-up",
                Yaml.parse("made-up.yaml", SYSTEM.replace("POLLS", polls)));
        Loopback ground = new Loopback(1);
        return new DescribedDeployment(new ClusterNames(system, ground, "run", Optional.empty()), List.of("none"),
                Optional.empty());
    }

    /** A process that prints this, and then lives until it is interrupted or has {@code ended}. */
    private record Printing(Consumer<Consumer<String>> lines, CountDownLatch ended,
            ClockOffset wallClock) implements Watch.Running {
        Printing(Consumer<Consumer<String>> lines, CountDownLatch ended) {
            this(lines, ended, ClockOffset.local());
        }

        @Override
        public boolean alive() {
            return ended.getCount() > 0;
        }

        @Override
        public boolean ending() {
            return false;
        }

        @Override
        public String name() {
            return "a list";
        }

        @Override
        public long pid() {
            return -1;
        }

        @Override
        public void lines(Consumer<String> line) throws InterruptedException {
            Thread printing = new Thread(() -> lines.accept(line));
            printing.start();
            printing.join();
            ended.await();
        }
    }

    private final Watch.Told told = new Watch.Told() {
        @Override
        public void answered(long at) {
            throw new AssertionError("it has no address");
        }

        @Override
        public void clock(long offset, long error) {
            errors.add(error);
        }

        @Override
        public void event(long at, Watch.Event event) {
            events.add(event.line(at, "c", "", 0));
        }
    };

    private void follow(String polls, String... lines) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        cluster(polls).watch(0).follow(new Printing(out -> {
            List.of(lines).forEach(out);
            ended.countDown();
        }, ended), told);
    }

    @Test
    void stampsOfAVmAreCorrectedByItsClockOffsetAndIncludeTheErrorOfThat() throws InterruptedException {
        Instant stamp = Instant.now().plusSeconds(3).with(java.time.temporal.ChronoField.NANO_OF_SECOND, 1_000);
        long happened = System.nanoTime();
        long offset = happened - stamp.getEpochSecond() * 1000 * MILLI - stamp.getNano();
        CountDownLatch ended = new CountDownLatch(1);

        cluster("").watch(0).follow(new Printing(out -> {
            out.accept(stamp + " leads in 3");
            ended.countDown();
        }, ended, new ClockOffset(offset - 5 * MILLI, offset + 5 * MILLI)), told);

        assertEquals(happened, events.get(0).t());
        assertEquals(5 * MILLI + 1_000, errors.get(errors.size() - 1));
    }

    @Test
    void theErrorIsThatOfTheCoarsestStamp() throws InterruptedException {
        long before = System.nanoTime();
        String now = Instant.now().toString().substring(0, 23) + "Z";

        follow("", now + " leads in 3");

        assertTrue(errors.get(0) < MILLI, errors::toString);
        assertTrue(errors.get(1) >= MILLI && errors.get(1) < 2 * MILLI, errors::toString);
        RoleChanged leads = (RoleChanged) events.get(0);
        assertEquals(List.of(Role.Leader, 3L), List.of(leads.role(), leads.term()));
        assertTrue(Math.abs(leads.t() - before) < 1000 * MILLI, leads::toString);
    }

    @Test
    void whereOnlyPollsTellWhomANodeFollowsTheErrorIsTheirGap() throws InterruptedException {
        follow("polls: [{ask: GET /leader, every: 25 ms, leader: /leader}]");

        assertTrue(errors.get(0) >= 25 * MILLI, errors::toString);
    }

    @Test
    void aNodeThatPrintsWithoutEndIsNamedWithTheCure() {
        String line = "x".repeat(1 << 20);
        CountDownLatch never = new CountDownLatch(1);
        Watch.Running flood = new Printing(out -> {
            for (int i = 0; i < 300; i++) {
                out.accept(line);
            }
        }, never);

        String message = assertThrows(ClusterFailure.class, () -> cluster("").watch(0).follow(flood, told))
                .getMessage();

        assertEquals(
                "n0 of made-up logged more than 256 MiB since it started. Lower its log level in the descriptor.",
                message);
    }

    @Test
    void whatANodePrintedIsShownWithoutSecrets() {
        DescribedDeployment cluster = cluster("");
        String secret = cluster.names.of(0).get("secret.seal");

        assertEquals("key = (secret)", cluster.shown("key = " + secret));
    }
}
