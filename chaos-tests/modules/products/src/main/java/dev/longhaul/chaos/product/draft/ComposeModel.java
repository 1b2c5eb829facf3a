package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.container.compose.ComposeProject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A Compose project, whose clients reach each container by its name. */
record ComposeModel(ComposeProject project) implements Model {
    @Override
    public List<Workload> workloads() {
        return project.services().stream().map(service -> new ServiceReader(project, service).workload()).toList();
    }

    @Override
    public Map<String, String> values() {
        return project.values();
    }

    @Override
    public boolean isSecret(String value) {
        return project.secrets().contains(value);
    }

    @Override
    public Access access(Group target, Function<Evidence, List<Integer>> ports) {
        List<Integer> found = ports.apply(target.first());
        return new Access(target.endpoints(ports),
                "clients connect to this port directly. No load balancer for these services was found.",
                found.size() > 1 ? List.of(Ports.doubt(target, found)) : List.of(), Set.of());
    }

    @Override
    public Map<String, String> templateValues(Group product) {
        return Map.of("image", YamlText.word(product.first().name()), "override", "a second Compose file");
    }

    @Override
    public long leastFailover() {
        return 0;
    }
}
