package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/** The nodes of an existing cluster. Longhaul sends requests to them, but neither starts them nor sets them up. */
final class InstalledNodes extends DescribedNodes {
    private Optional<VoterCount> voters = Optional.empty();

    /** @throws SystemFailure if a node rejects Longhaul's connection */
    InstalledNodes(ClusterNames names, Optional<SSLContext> trust) {
        super(names, trust);
        nodes.stream().flatMap(node -> connector.refusal(node).stream()).findFirst().ifPresent(refusal -> {
            throw new SystemFailure(
                    new Reason(shown(refusal), "Longhaul could not connect to a node of " + system.name()));
        });
    }

    @Override
    public void rehearse() {
        super.rehearse();
        voters = VoterCount.of(this).flatMap(VoterCount::asItIs);
    }

    @Override
    boolean allowsLoginProbe() {
        return logins.refusals.leavesRoomForProbe();
    }

    /** Only a login is repeated here. Its retries must not lock a role that others use. */
    @Override
    void repeat(SetUpStep step) throws InterruptedException {
        setUp.through((node, asked, within) -> logIn(step, node, asked, within), names::label).ask(step,
                "login failed", () -> true);
    }

    private HttpAnswer logIn(SetUpStep step, int node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        if (logins.refusals.risksLockout()) {
            throw new SystemFailure(system.name() + " keeps refusing the login's credential");
        }
        HttpAnswer answer = send(node, asked, within);
        if (LoginRefusals.isRefusal(answer)) {
            logins.refusals.count(Logins.reason(this, step, answer));
        }
        return answer;
    }

    /** A trial that ends early has not revoked its token. */
    @Override
    public List<Withdrawable> withdrawables() {
        token.ifPresent(DescribedToken::revokeLeftover);
        return super.withdrawables();
    }

    @Override
    public void end() {
        // On a thread of its own, the request also finishes after an interrupt.
        token.ifPresent(lent -> CompletableFuture
                .runAsync(lent::revokeLeftover, task -> ProjectDeployment.inBackground("longhaul-teardown", task))
                .join());
        super.end();
    }

    @Override
    public Optional<Reason> unhealthy() {
        return voters.flatMap(VoterCount::shortfall);
    }

    @Override
    public Launch launch(int node) {
        throw new UnsupportedOperationException("Longhaul does not start the nodes of an existing cluster");
    }

    @Override
    public Watch watch(int node) {
        throw new UnsupportedOperationException("Longhaul does not read the logs of an existing cluster");
    }

    @Override
    Optional<DescribedWatch> life(int node) {
        return Optional.empty();
    }

    @Override
    public boolean readsLocally() {
        return super.readsLocally() || system.shipsLocalReads();
    }
}
