package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.kubernetes.Manifests;
import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes {@code longhaul.yaml} for a Helm chart or for plain manifests, around what {@link Inference} finds. */
public final class ChartDraft {
    private static final int MAX_WORKERS = 20;
    private static final int MAX_SECRETS = 20;

    private final Release release;
    private final Manifests manifests;
    private final ChartModel model;
    private final Inference inference;
    private final Group product;
    private final List<String> doubts;

    /**
     * @param chart the chart's own name
     * @param chosen the name of the workload to test; empty to infer it
     * @param productName one of {@link Draft#products()}, which that workload runs; empty to infer it
     * @throws EngineException if the release has no such workload
     */
    public ChartDraft(Release release, Manifests manifests, String chart, Optional<String> chosen,
            Optional<String> productName) {
        this.release = release;
        this.manifests = manifests;
        model = new ChartModel(manifests, chart, chosen);
        List<String> valid = model.candidates().stream().map(ChartObject::name).toList();
        if (valid.isEmpty()) {
            throw new EngineException("the release has no StatefulSet, Deployment or custom resource with a replica."
                    + " Check its values");
        }
        if (chosen.isPresent() && !valid.contains(chosen.get())) {
            throw new EngineException("--service " + chosen.get() + ": the release has no such workload. Choose from "
                    + String.join(", ", valid));
        }
        List<String> names = model.workloads().stream()
                .filter(one -> one.kind() == Kind.SERVER && chosen.equals(Optional.of(one.set()))).map(Workload::name)
                .toList();
        inference = new Inference(model, new Layout(model, names, Map.of()), names, productName);
        product = inference.product();
        doubts = Prerequisites.of(model, inference.layout(), product, release.namespace());
        // The inference passes over workloads without a Service, and the chart may be all about one of them.
        if (chosen.isEmpty() && !product.isEponymous()) {
            Roles roles = inference.layout().roles();
            Stream.concat(roles.jobs().stream(), roles.without().stream())
                    .filter(one -> valid.contains(one.set()) && !one.set().equals(product.first().set())
                            && (one.refersTo(product.first()) || one.workload().image().eponymous())
                            && !model.owner(product).isCustom())
                    .findFirst().ifPresent(user -> doubts.add("check that " + product + " is not just the store of "
                            + user.set() + ". To test that, repeat 'longhaul init' with --force --service NAME."));
        }
    }

    /** The choices of this draft, as lines for the console. */
    public List<String> plan() {
        List<String> plan = new ArrayList<>();
        Draft.addRows(plan, "Release", List.of(release.name() + ", in the namespace " + release.namespace()));
        Draft.addRows(plan, "Service under test", List.of(inference.title()));
        Draft.addRows(plan, "Clients connect to", inference.endpoints());
        Draft.addRows(plan, "Replicas", model.candidates().stream().filter(ChartObject::keepsRunning)
                .map(one -> one + ": " + (one.is("DaemonSet") ? "1 per worker" : model.replicas(one))).toList());
        return plan;
    }

    /** What will keep the release from running or from failing over, and what endangers the host. */
    public List<String> hazards() {
        List<String> found = new ArrayList<>();
        ChartObject owner = model.owner(product);
        if (!product.isReplicated() && !owner.isCustom() && !model.isController(owner)) {
            found.add(product + " has 1 replica, so there is no failover to measure. Set the chart's"
                    + " high-availability values with --values or --set.");
        }
        List<Evidence> onPath = RequestPath.unreplicated(inference.layout(), product);
        inference.layout().groups().stream()
                .filter(group -> !group.isReplicated() && !group.first().set().equals(owner.name()))
                .filter(group -> product.uses(group) || group.recipe().role() == Role.BALANCER && group.uses(product)
                        || onPath.contains(group.first()))
                .forEach(group -> found.add(group + " has 1 replica, so it may be a single point of failure."));
        manifests.missing().forEach(object -> found.add("A pod needs " + object + ", which the release lacks. Add it"
                + " with --manifests, unless a hook or an operator creates it."));
        manifests.privileged().forEach(pods -> found.add(pods + " could take control of the host."));
        return found;
    }

    /** @param file where the text will be written */
    public String text(String topology, List<String> regions, Path file) {
        List<String> lines = new ArrayList<>(List.of("# Experimental. Keys: docs/guides/kubernetes.md."));
        doubts.forEach(doubt -> lines.add(YamlText.comment("", "TODO: " + doubt)));
        addSource(lines, file);
        lines.addAll(List.of("topology: " + YamlText.word(topology),
                "# The control plane and DNS survive every fault, unless you add control-plane to a region.",
                "regions:"));
        // Anti-affinity may need a worker for each replica.
        int workers = Math.max(regions.size(), Math.min(MAX_WORKERS, model.candidates().stream()
                .filter(one -> !one.is("DaemonSet")).mapToInt(model::replicas).max().orElse(0)));
        for (int region = 0; region < regions.size(); region++) {
            lines.add("  " + YamlText.word(regions.get(region)) + ": " + YamlText.list(IntStream
                    .iterate(region + 1, number -> number <= workers, number -> number + regions.size())
                    .mapToObj(number -> "worker-" + number).toList()));
        }
        addList(lines, "Images, which 'images' can replace", manifests.images());
        addList(lines, "Secrets for requests",
                model.values().keySet().stream().filter(name -> !name.matches(".*\\.(crt|pem|tls\\.key)"))
                        .limit(MAX_SECRETS)
                        .map(name -> "${secret." + name + "}").toList());
        return String.join("\n", lines) + "\n\n" + inference.text();
    }

    private void addSource(List<String> lines, Path file) {
        lines.add("kubernetes:");
        release.chart().ifPresent(chart -> lines.add("  chart: " + YamlText.word(chart.startsWith("/")
                ? Draft.relative(Path.of(chart), file).replaceFirst("^(?!\\.\\./)", "./")
                : chart)));
        release.version().ifPresent(version -> lines.add("  version: " + YamlText.word(version)));
        new TreeMap<>(Map.of("values", release.values(), "manifests", release.manifests())).forEach((key, paths) -> {
            if (!paths.isEmpty()) {
                lines.add("  " + key + ": "
                        + YamlText.list(paths.stream().map(path -> Draft.relative(path, file)).toList()));
            }
        });
        lines.add("  release: " + YamlText.word(release.name()));
        if (!release.namespace().equals("default")) {
            lines.add("  namespace: " + YamlText.word(release.namespace()));
        }
    }

    private static void addList(List<String> lines, String label, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(YamlText.comment("", label + ": " + String.join(", ", items)));
        }
    }
}
