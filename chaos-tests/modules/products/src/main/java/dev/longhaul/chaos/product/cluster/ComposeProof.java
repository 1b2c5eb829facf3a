package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.Shape;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Checks a Compose project's file against the running cluster, before any fault. A mistake in the file would otherwise
 * look like downtime, a lost write or a stale read of the product.
 */
final class ComposeProof {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final long FIRST_WRITE = TimeUnit.MINUTES.toNanos(2);
    private static final long CONVERGENCE = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_MILLIS = 250;
    /** A load balancer must have had the chance to use each of its backends. */
    private static final int ROUNDS = 8;

    private final ProjectDeployment cluster;
    private final ComposeFile file;
    private final RunningProject project;
    private final String key = "longhaul-" + UUID.randomUUID().toString().substring(0, 8);
    private String last = "no request was sent";
    private HttpAnswer lastAnswer = HttpAnswer.of(0, "");
    private int writes;

    ComposeProof(ProjectDeployment cluster, ComposeFile file, RunningProject project) {
        this.cluster = cluster;
        this.file = file;
        this.project = project;
    }

    /** @throws SystemFailure with the key of the file that is probably wrong */
    void run() throws InterruptedException {
        requireWrites();
        long begun = System.nanoTime();
        requireReads();
        project.bypass(Duration.ofNanos(System.nanoTime() - begun)).ifPresent(way -> {
            throw wrong(ComposeFile.KEY, way);
        });
        requireOverwrite();
        requireChanges();
    }

    /** Checks as much of a draft as its user has written. */
    void tryEdited() throws InterruptedException {
        require(cluster.system, "write");
        requireWrites();
        require(cluster.system, "read");
        requireReads();
        requireOverwrite();
        requireChanges();
    }

    /** A list takes another path for a key that exists. A mistake there would look like a lost write. */
    private void requireChanges() throws InterruptedException {
        String name = key + "-" + (writes - 1);
        if (!cluster.system.operations().values().stream().allMatch(Operation::isPlain)
                && !eventually(CONVERGENCE, () -> read(name).equals(Optional.of(value(writes))))) {
            throw wrong("write", "a second write of a key did not replace its value. " + last
                    + ". Update the key, and create it only after 'if: 404'.");
        }
        Call delete = new Call.Delete(name, REQUEST_TIMEOUT.toNanos());
        if (cluster.canDelete() && !(eventually(CONVERGENCE, () -> write(delete))
                && eventually(CONVERGENCE, () -> read(name).equals(Optional.of(""))))) {
            throw wrong("delete", "a deleted key did not become absent. " + last + ". Correct or remove 'delete'.");
        }
    }

    static void require(SystemDescriptor draft, String request) {
        if (!draft.spots().has(request)) {
            throw new DescriptorFailure(draft.file() + ": a request is missing. Add '" + request + "'.");
        }
    }

    private void requireOverwrite() throws InterruptedException {
        Call put = new Call.Put(key + "-" + (writes - 1), value(writes), REQUEST_TIMEOUT.toNanos());
        if (!eventually(CONVERGENCE, () -> write(put))) {
            throw wrong("write", "a second write of the same key failed, so clients' writes will fail too. " + last
                    + ". Use a request that both creates and overwrites a key, or a list of requests.");
        }
    }

    private void requireWrites() throws InterruptedException {
        long timeout = Math.max(FIRST_WRITE, 2 * file.failover());
        long begun = System.nanoTime();
        if (!eventually(timeout, this::writesSteadily)) {
            throw new SystemFailure(Reason
                    .own(place("write") + "the cluster did not accept " + ROUNDS + " writes in a row within "
                            + TimeUnit.NANOSECONDS.toSeconds(Math.min(timeout, System.nanoTime() - begun))
                            + " s, although no fault was active. ")
                    .quoting(last + ". Check 'write', 'clients' and 'setup'."
                            + (List.of(401, 403).contains(lastAnswer.status())
                                    ? " If the token expires, add 'every' to the login step."
                                    : "")));
        }
    }

    private void requireReads() throws InterruptedException {
        if (!eventually(CONVERGENCE, () -> read(key + "-" + (writes - 1)).equals(Optional.of(value(writes - 1))))) {
            throw wrong("read", "a read did not return the value that was just written. " + last + where());
        }
        if (!eventually(CONVERGENCE, () -> read(key + "-unwritten").filter(String::isEmpty).isPresent())) {
            throw wrong("read.absent", "a read of a key that was never written did not count as absent. " + last
                    + ". Describe that response under 'absent'.");
        }
        requireFreshReads();
        requireOneLeader();
    }

    private interface Check {
        boolean holds() throws InterruptedException;
    }

    private boolean eventually(long timeout, Check check) throws InterruptedException {
        for (long begun = System.nanoTime(); !check.holds(); Thread.sleep(PAUSE_MILLIS)) {
            if (System.nanoTime() - begun > timeout || !cluster.allRun()
                    || cluster.names.givesUp(begun, lastAnswer.status())) {
                return false;
            }
        }
        return true;
    }

    private boolean writesSteadily() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            if (!write()) {
                return false;
            }
        }
        return true;
    }

    private String value(int write) {
        return key + ".v" + write;
    }

    /** Each write has a key of its own, so that an earlier write that was delayed cannot overwrite it. */
    private boolean write() throws InterruptedException {
        return write(new Call.Put(key + "-" + writes, value(writes++), REQUEST_TIMEOUT.toNanos()));
    }

    private boolean write(Call put) throws InterruptedException {
        for (int node : file.allEndpoints()) {
            if (send(node, put).kind() == Answer.Kind.DONE) {
                return true;
            }
        }
        return false;
    }

    /** Returns the value that the first responding endpoint has, which is empty for an absent key. */
    private Optional<String> read(String name) throws InterruptedException {
        for (int node : file.allEndpoints()) {
            Answer answer = send(node, new Call.Get(name, false, REQUEST_TIMEOUT.toNanos()));
            if (isRead(answer)) {
                return Optional.of(answer.body());
            }
        }
        return Optional.empty();
    }

    static boolean isRead(Answer answer) {
        return answer.kind() == Answer.Kind.DONE || answer.kind() == Answer.Kind.ABSENT;
    }

    private void requireFreshReads() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Call get = new Call.Get(key + "-" + writes, false, REQUEST_TIMEOUT.toNanos());
            if (write() && !cluster.readsLocally()) {
                for (int node : file.allEndpoints()) {
                    Answer answer = send(node, get);
                    if (isRead(answer) && !answer.body().equals(value(writes - 1))) {
                        throw wrong("read", cluster.names.label(node) + " returned a stale value although no fault was"
                                + " active. If that is by design, add 'consistency: local'. Otherwise send reads to the"
                                + " leader.");
                    }
                }
            }
        }
    }

    private void requireOneLeader() throws InterruptedException {
        List<String> leaders = new ArrayList<>();
        if (!file.leaderAt().isEmpty() && !eventually(CONVERGENCE, () -> {
            leaders.clear();
            for (Endpoint target : cluster.candidates()) {
                if (cluster.leader.claimsLeadership(target).orElse(false)) {
                    leaders.add(cluster.label(target));
                }
            }
            return leaders.size() == 1;
        })) {
            throw wrong("leader", "exactly one service must give the expected response while no fault is active, but "
                    + (leaders.isEmpty() ? "none" : String.join(" and ", leaders)) + " did");
        }
    }

    private Answer send(int node, Call call) throws InterruptedException {
        DirectCall direct = new DirectCall(cluster, node, call, REQUEST_TIMEOUT);
        String service = cluster.names.label(node);
        try {
            Heard heard = direct.check(title(call));
            lastAnswer = heard.answer();
            last = service + " answered " + heard.asked() + " with " + cluster.setUp.shown(lastAnswer)
                    + (direct.problem().isEmpty() ? "" : ", but " + direct.problem());
            return heard.said();
        } catch (IOException silent) {
            last = service + " did not answer " + direct.request() + " ("
                    + cluster.shown(Objects.requireNonNullElse(silent.getMessage(), "no connection")) + ")";
            return new Answer(Answer.Kind.UNKNOWN, 0, Belief.NOBODY, 0, "");
        }
    }

    private static String title(Call call) {
        if (call instanceof Call.Delete) {
            return "delete";
        }
        return call instanceof Call.Get get ? get.key().endsWith("-unwritten") ? "read.absent" : "read" : "write";
    }

    private String where() {
        String value = value(writes - 1);
        String coded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return Shape.place(lastAnswer.json(), value::equals)
                .or(() -> Shape.place(lastAnswer.json(), coded::equals).map(place -> place + ", coded: base64"))
                .map(place -> place.replaceAll("[^/]*" + key + "[^/,]*", "*"))
                .map(place -> ". Use 'value: " + place + "'.").orElse("");
    }

    private String place(String path) {
        return cluster.system.spots().at(path) + ": ";
    }

    private DescriptorFailure wrong(String path, String what) {
        return new DescriptorFailure(cluster.system.spots().at(path), what);
    }
}
