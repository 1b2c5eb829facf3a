package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A Compose project, whose services are the system under test. */
final class ComposeDeployment extends ProjectDeployment {
    ComposeDeployment(ClusterNames names) {
        super(names);
    }

    private InetSocketAddress address(Endpoint target) {
        return ground.reached(target.node(), target.port());
    }

    @Override
    void tryRequests(SystemDescriptor running) throws InterruptedException {
        Map<String, List<Integer>> published = running.compose().orElseThrow().stack().nodes().stream()
                .collect(Collectors.toMap(node -> node.service().name(), ComposeStack.Node::ports));
        for (ComposeStack.Node node : file.stack().nodes()) {
            if (!published.getOrDefault(node.service().name(), List.of()).containsAll(node.ports())) {
                throw new DescriptorFailure(system.file() + ": a request uses a port of " + node.service().name()
                        + " that the running cluster does not publish. Restart 'longhaul up'.");
            }
        }
        super.tryRequests(running);
    }

    @Override
    void ask(SetUpStep step, List<Endpoint> targets, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        List<InetSocketAddress> addresses = new ArrayList<>(nodes);
        targets.forEach(target -> addresses.set(target.node(), address(target)));
        List<Integer> ids = targets.stream().map(Endpoint::node).toList();
        for (List<Integer> group : step.at() == SetUpStep.At.EACH
                ? ids.stream().map(List::of).toList()
                : List.of(ids)) {
            await(group.get(0), RunningProject.State.UNHEALTHY, goesOn);
            new ClusterSetUp(system, names, addresses, connector).ask(step, group, trouble, goesOn);
        }
    }

    @Override
    HttpAnswer send(Endpoint target, HttpAsked asked, Duration within) throws IOException, InterruptedException {
        return connector.ask(address(target), asked, within);
    }

    @Override
    List<Endpoint> candidates() {
        return file.leaderAt();
    }

    @Override
    Optional<String> fatalExit(int node) {
        return Optional.of("the service " + names.label(node) + " exited before the first fault. If that is intended,"
                + " list it under 'jobs'.").filter(any -> !isUsable());
    }

    @Override
    public Optional<OperatorRequests> operatorRequests() {
        Map<Integer, InetSocketAddress> members = new HashMap<>();
        file.leaderAt().forEach(target -> members.put(target.node(), address(target)));
        if (members.isEmpty()) {
            file.allEndpoints().forEach(node -> members.put(node, nodes.get(node)));
        }
        return Optional.of(new DescribedOperator(this, members));
    }
}
