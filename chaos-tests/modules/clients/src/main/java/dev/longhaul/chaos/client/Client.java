package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.Transport.Handle;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One open-loop client: issues operations at their intended times whatever became of the earlier ones, asks the node that its {@link NodeChooser} names,
 * and another when that one fails. All of it runs on one thread.
 *
 * <p>A write of any kind is sent once, as nodes do not know a second sending from a second write: what may have reached a node and was not
 * answered stays UNKNOWN. A node's plain refusal (not the leader) sends the
 * operation on. Reads may be asked again. An answer is taken for lost after 400 ms and four times the way to the leader's farthest peer: a new
 * leader needs a few rounds with followers that lag. After 50 ms and one and a half times that way the client begins to ask around for a
 * leader of a later term.
 */
public final class Client {
    public static final long SUSPICIOUS = 50_000_000;
    /** A write is lost only if final reads keep missing it for this long. */
    static final long CONVERGENCE = 10_000_000_000L;
    private static final long REREAD_PAUSE = 500_000_000;
    /** What waited is not sent in the last tenth of its time. */
    private static final long LAST_PART = 10;
    /** Netty rounds timers up to whole milliseconds. That slack is ours, so it must not count as latency. */
    private static final long TIMER_SLACK = 2_000_000;
    private static final int THROTTLE = 10;
    /** Up to this rate, the usual connections carry the requests of a product that takes 2 s to answer. */
    private static final double MAX_POOLED_RATE = ConnectionPool.MOST / 2.0;
    private static final long MAX_SEARCH_PAUSE = 100_000_000;

    private final LoadSite site;
    private final ClientSite mine;
    private final Workload workload;
    private final Transport transport;
    private final OperationPlan plan;
    private final ClientTally tally;
    private final Processes processes;
    private final NodeChooser aim;
    private final WrittenKeys written;
    /** The keys whose latest successful final read was out of date. */
    private final Set<String> outdated = new HashSet<>();
    private final Deque<ClientOperation> waiting = new ArrayDeque<>();
    private final Set<ClientOperation> open = new LinkedHashSet<>();
    /** For each node, when the latest write that it acknowledged was sent. */
    private final long[] lastWritten;
    private final long interval;
    private final Runnable next = this::issueNext;
    private long nextStart;
    private boolean issuing = true;
    private volatile boolean throttled;
    private long slots;
    private boolean ended;
    private Runnable whenQuiet;
    private long convergedBy;

    /**
     * @param firstStart intended start of the first operation, ns since the run's origin
     * @param written is shared by all clients of the load
     */
    Client(int number, LoadSite site, Workload workload, Transport.Maker transports, OperationPlan plan,
            ClientTally tally,
            long firstStart, WrittenKeys written) {
        this.written = written;
        this.site = site;
        mine = site.clients().get(number);
        lastWritten = new long[mine.distances().size()];
        this.workload = workload;
        this.plan = plan;
        this.tally = tally;
        this.nextStart = firstStart;
        interval = Math.round(1e9 / workload.rate());
        processes = new Processes(number, site.clients().size());
        // A load balancer closes idle connections, which is no reason to leave it.
        Transport direct = transports.of(number, mine.fixed() ? node -> {} : this::lost);
        aim = NodeChooser.of(site, number, direct, transports,
                new NodeChooser.Search(searchPause(), LeaderAim.AVOID, direct::full, interval, workload.keyPrefix()),
                this::dispatchWaiting);
        transport = aim.route(direct);
        if (site.patient() && workload.rate() > MAX_POOLED_RATE) {
            transport.prepareForLoad(Long.MAX_VALUE);
        }
    }

    /** At full speed, a slow client would send a product far more status requests than operations. */
    private long searchPause() {
        return site.hasProductLeader()
                ? Math.max(Scouts.PAUSE, Math.min(MAX_SEARCH_PAUSE, interval / 2))
                : Scouts.PAUSE;
    }

    void start() {
        aim.start();
        scheduleNext();
    }

    /** Writes each key, all at once. */
    void writeAll() {
        long now = transport.now();
        for (int key = 0; key < workload.keys(); key++) {
            issue(plan.write(key, now, site.trial().get(), processes.take()));
        }
    }

    /** Issues nothing more and gives up what was not sent; {@code quiet} runs when the last operation has ended. */
    void stop(Runnable quiet) {
        issuing = false;
        whenQuiet = quiet;
        List.copyOf(waiting).forEach(this::giveUp);
        tellIfQuiet();
    }

    /** Reads each key through the log, all at once; {@code quiet} runs when the last answer is there or its time is over. */
    void readBack(Runnable quiet) {
        convergedBy = transport.now() + CONVERGENCE;
        long now = transport.now();
        for (int key = 0; key < workload.keys(); key++) {
            // A burst of reads of unused keys proves nothing, and can overload a slow product.
            if (site.hasProductLeader() && !written.has(plan.key(key))) {
                continue;
            }
            readLast(key, now);
        }
        whenQuiet = quiet;
        tellIfQuiet();
    }

    private void readLast(int key, long now) {
        if (!ended) {
            ClientOperation op = plan.read(key, now, site.trial().get(), processes.take());
            op.last = true;
            op.repeat = () -> readLast(key, transport.now());
            issue(op);
        }
    }

    /** Gives everything up and closes the connections. */
    void end() {
        issuing = false;
        ended = true;
        aim.stop();
        for (ClientOperation op : List.copyOf(open)) {
            giveUp(op);
        }
        transport.end();
    }

    /** Any thread may call this. */
    void throttle(boolean on) {
        throttled = on;
    }

    private void scheduleNext() {
        transport.schedule(nextStart - transport.now(), next);
    }

    private void issueNext() {
        if (!issuing) {
            return;
        }
        if (throttled && ++slots % THROTTLE != 0) {
            nextStart += interval;
            scheduleNext();
            return;
        }
        long now = transport.now();
        long start = now - nextStart <= TIMER_SLACK ? now : nextStart;
        ClientOperation op = plan.next(start, site.trial().get(), processes.take());
        nextStart += interval;
        scheduleNext();
        issue(op);
    }

    private void issue(ClientOperation op) {
        open.add(op);
        tally.started();
        if (!op.logsIn()) {
            recordStart(op);
        }
        op.timeout = transport.schedule(remaining(op), () -> giveUp(op));
        dispatch(op);
    }

    private void recordStart(ClientOperation op) {
        if (op.writes()) {
            written.issued(op);
        }
        op.leader = site.leader().getAsInt();
        site.history()
                .accept(new Invocation(op.start, site.cluster(), op.trial, mine.region(), op.process, name(op),
                        op.key, op.value, op.leader));
    }

    /** How the history calls it: a read of which less is promised is held to no more. */
    private String name(ClientOperation op) {
        return (site.local() && op.type == ClientOperation.Type.GET && !op.fresh
                ? ClientOperation.Type.STALE_GET
                : op.type).text();
    }

    private long remaining(ClientOperation op) {
        return op.start + workload.opTimeout() - transport.now();
    }

    private void dispatch(ClientOperation op) {
        if (!sendable(op)) {
            op.queued = node(op) != Belief.NOBODY;
            if (op.queued) {
                tally.queued();
            }
            waiting.addLast(op);
            return;
        }
        int node = node(op);
        long remaining = remaining(op);
        Attempt attempt = new Attempt(op, node);
        op.asked = node;
        op.firstSent = op.firstSent == 0 ? transport.now() : op.firstSent;
        attempt.suspicion = transport.schedule(SUSPICIOUS + 3 * mine.distances().get(node) / 2, aim::doubt);
        long patience = site.patient() ? remaining : mine.patience(node);
        Handle sending = transport.send(node, op.call(remaining), site.stay(workload.opTimeout()).orElse(patience),
                attempt);
        if (!attempt.over) {
            op.attempt = sending;
        }
    }

    private int node(ClientOperation op) {
        boolean own = op.type == ClientOperation.Type.STALE_GET
                || site.local() && site.stay().isPresent() && op.type == ClientOperation.Type.GET && !op.last;
        NodeChooser chooser = op.last ? aim.withoutDetours() : aim;
        return own ? chooser.nodeOfStaleReads() : chooser.node();
    }

    private boolean sendable(ClientOperation op) {
        int node = node(op);
        return node != Belief.NOBODY && !transport.full(node);
    }

    /**
     * Sends what has waited, as far as there is somebody to send it to: behind one that has to wait on, all do. What has hardly any time left is
     * given up: where more comes than can be answered, the queue would else consist of what is given up just after it was sent.
     */
    private void dispatchWaiting() {
        for (int left = waiting.size(); left > 0 && !ended && !waiting.isEmpty(); left--) {
            if (!sendable(waiting.peekFirst())) {
                return;
            }
            ClientOperation op = waiting.peekFirst();
            if (op.attempt == null && remaining(op) < workload.opTimeout() / LAST_PART) {
                giveUp(op);
            } else {
                dispatch(waiting.pollFirst());
            }
        }
    }

    private void lost(int node) {
        aim.lost(node);
    }

    private void giveUp(ClientOperation op) {
        Handle attempt = op.attempt;
        // The final reads are one burst, and part of no latency.
        if (waiting.remove(op) && op.queued && !op.last) {
            tally.droppedFromQueue();
        }
        end(op, attempt == null ? Outcome.REFUSED : Outcome.UNKNOWN, Answer.NONE);
        if (attempt != null && site.stay().isEmpty()) {
            attempt.cancel();
        }
    }

    private void end(ClientOperation op, Outcome outcome, Answer answer) {
        if (op.done) {
            return;
        }
        op.done = true;
        op.attempt = null;
        op.timeout.cancel();
        open.remove(op);
        if (outcome != Outcome.UNKNOWN || op.logsIn()) {
            processes.release(op.process);
        }
        if (op.logsIn()) {
            recordLogin(op, outcome, answer);
        } else {
            recordEnd(op, outcome, answer);
        }
        tellIfQuiet();
    }

    private void recordLogin(ClientOperation op, Outcome outcome, Answer answer) {
        tally.ended(op, outcome, false, transport.now());
        boolean served = outcome == Outcome.OK;
        String reason = served || answer.httpStatus() == 0 ? "" : Integer.toString(answer.httpStatus());
        site.checks().accept(new Probe(op.start, site.cluster(), op.trial, mine.region(), Probe.Kind.LOAD_LOGIN, "",
                false, served ? Probe.Result.OK : Probe.Result.FAILED, transport.now(), op.asked, "", reason));
    }

    private void recordEnd(ClientOperation op, Outcome outcome, Answer answer) {
        plan.ended(op, outcome, answer);
        if (site.local() || site.patient()) {
            compare(op, outcome, answer);
        }
        boolean shows = op.writes() || op.type == ClientOperation.Type.GET && !workload.mix().writesAtWill();
        tally.ended(op, outcome, shows && answer.ofTheKey(), transport.now());
        String read = answer.done() && outcome == Outcome.OK ? answer.body() : "";
        site.history()
                .accept(new Operation(op.start, site.cluster(), op.trial, mine.region(), op.process, name(op),
                        op.key, op.writes() ? op.value : read, outcome, op.firstSent, transport.now(), op.asked,
                        answer.term(),
                        answer.ofTheKey() ? answer.version() : 0, op.leader));
    }

    /** A last read that found all that has been acknowledged shows that it is there, however little the system promises. */
    private void compare(ClientOperation op, Outcome outcome, Answer answer) {
        if (op.writes()) {
            written.ended(op, outcome, answer, transport.now());
        }
        op.fresh = op.last && outcome == Outcome.OK && written.isCurrent(op.key, answer);
        if (op.last && site.patient()) {
            boolean behind = outcome == Outcome.OK ? written.isOutdated(op.key, answer) : outdated.contains(op.key);
            if (behind && transport.now() < convergedBy) {
                outdated.add(op.key);
                transport.schedule(REREAD_PAUSE, op.repeat);
            } else {
                outdated.remove(op.key);
            }
        }
    }

    private void tellIfQuiet() {
        if (whenQuiet != null && open.isEmpty() && outdated.isEmpty()) {
            Runnable quiet = whenQuiet;
            whenQuiet = null;
            quiet.run();
        }
    }

    /** One sending of an operation to a node. */
    private final class Attempt implements Transport.Exchange {
        private final ClientOperation op;
        private final int node;
        private final long begun = transport.now();
        private Handle suspicion;
        private boolean over;

        Attempt(ClientOperation op, int node) {
            this.op = op;
            this.node = node;
        }

        @Override
        public void answered(Answer answer) {
            over();
            if (!op.done) {
                judge(answer);
            }
            if (!waiting.isEmpty() && aim.node() == node) {
                dispatchWaiting();
            }
        }

        private void over() {
            over = true;
            op.attempt = null;
            suspicion.cancel();
        }

        private void judge(Answer answer) {
            if (answer.ofTheKey()) {
                lastWritten[node] = op.writes() ? Math.max(lastWritten[node], begun) : lastWritten[node];
                aim.served(node);
            }
            switch (answer.kind()) {
                case DONE -> end(op, Outcome.OK, answer);
                case ABSENT -> end(op,
                        op.writes() && op.type != ClientOperation.Type.DELETE ? Outcome.REFUSED : Outcome.OK, answer);
                case CONFLICT, REFUSED -> end(op, Outcome.REFUSED, answer);
                case NOT_LEADER -> {
                    if (!aim.learn(node, answer.leader(), answer.term())) {
                        lost(node);
                        if (op.writes()) {
                            aim.unled(node);
                        }
                    }
                    again();
                }
                case UNKNOWN -> {
                    // A node may fail only logins. Leaving it would turn that into an outage of everything.
                    if (!op.logsIn()) {
                        lost(node);
                    }
                    end(op, Outcome.UNKNOWN, answer);
                }
            }
        }

        @Override
        public void failed(boolean sent) {
            over();
            // Requests from an outage can time out after it.
            boolean wroteSince = lastWritten[node] > begun;
            if (!wroteSince || !site.staysWhileHealthy() && !op.logsIn()) {
                aim.failed(node, begun);
            }
            if (mine.fixed() && !waiting.isEmpty()) {
                transport.schedule(0, Client.this::dispatchWaiting);
            }
            if (op.done) {
                return;
            }
            if (sent && op.writes()) {
                end(op, Outcome.UNKNOWN, Answer.NONE);
            } else {
                again();
            }
        }

        /** A stale read's node does not change when it fails: it waits for news instead of knocking again at once. */
        private void again() {
            if (mine.fixed()) {
                end(op, Outcome.REFUSED, Answer.NONE);
            } else if (op.type == ClientOperation.Type.STALE_GET) {
                waiting.addLast(op);
            } else {
                dispatch(op);
            }
        }
    }
}
