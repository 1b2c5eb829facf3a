package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.GlobalServices;
import dev.longhaul.chaos.container.compose.Hazards;
import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.text.BadFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A first version of a Compose project's file. Comments mark each guess, and each gap that the user must fill. */
public final class Draft {
    /** The usual name of the file. */
    public static final String FILE = "longhaul.yaml";

    private final ComposeProject project;
    private final Layout layout;
    private final Inference inference;
    private final Map<String, List<String>> placed;
    private final List<String> lines = new ArrayList<>();

    /** @param productName one of {@link #products()}, which the service under test runs; empty to infer it */
    public Draft(ComposeProject project, String topology, List<String> regions, Path output,
            List<ComposeService> chosen, Optional<String> productName) {
        this.project = withCopies(project, chosen, regions.size());
        Model model = new ComposeModel(this.project);
        List<String> names = chosen.stream().flatMap(one -> this.project.named(one.name()).stream())
                .map(ComposeService::name).toList();
        Layout inferred = new Layout(model, names, Map.of());
        if (inferred.groups().isEmpty()) {
            throw new BadFile(project.source().files().get(0) + ": the project has no service to test. If its services"
                    + " have profiles, enable them with --profile NAME.");
        }
        inference = new Inference(model, inferred, names, productName);
        layout = inference.layout();
        placed = layout.spread(regions);
        addSource(output);
        lines.add("topology: " + YamlText.word(topology));
        addRegions();
        layout.roles().doubts().forEach(doubt -> comment("TODO: " + doubt));
        addServices("jobs", layout.roles().jobs(), "Guess: these services only set up or assist the cluster. No fault"
                + " targets them.");
        addServices("without", layout.roles().without(), "Guess: the cluster does not need these dashboards, monitoring"
                + " services or test clients. They do not run.");
        comment("To replace an image, add: images: {SERVICE: IMAGE}");
        lines.add("");
        lines.add(inference.text());
    }

    /** A global service that is a job or a monitoring agent needs no copies. */
    private static ComposeProject withCopies(ComposeProject original, List<ComposeService> chosen, int regions) {
        ComposeProject project = original;
        if (regions > 1 && original.services().stream().anyMatch(GlobalServices::isGlobal)) {
            Set<String> servers = new Layout(new ComposeModel(original),
                    chosen.stream().map(ComposeService::name).toList(),
                    Map.of()).groups().stream().flatMap(group -> group.names().stream()).collect(Collectors.toSet());
            for (ComposeService service : original.services()) {
                if (servers.contains(service.service()) && GlobalServices.isGlobal(service)
                        && !GlobalServices.isConstrained(service)
                        && GlobalServices.obstacle(original, service).isEmpty()) {
                    project = project.withCopies(service, regions);
                }
            }
        }
        return project;
    }

    /** The products that have a recipe. */
    public static List<String> products() {
        return Recipe.ALL.stream().flatMap(recipe -> recipe.products().stream()).toList();
    }

    /** Sorts the nodes of a stack, by their ids, into groups that run the same program for the same purpose. */
    public static List<List<Integer>> groups(ComposeStack stack) {
        return new Layout(new ComposeModel(stack.project()), stack.names(), Map.of()).groups().stream()
                .map(group -> group.names().stream().map(stack.names()::indexOf).filter(id -> id >= 0).toList())
                .filter(ids -> !ids.isEmpty()).toList();
    }

    /** Writes a path as the output file needs it. */
    public static String relative(Path file, Path output) {
        return output.toAbsolutePath().normalize().getParent().relativize(file.toAbsolutePath().normalize()).toString();
    }

    private void addSource(Path output) {
        comment("Written by 'longhaul init'. Check each guess. Keys: docs/reference/compose.md.");
        lines.add("compose: "
                + YamlText.oneOrList(project.source().files().stream().map(file -> relative(file, output)).toList()));
        Path directory = project.source().directory();
        if (!directory.equals(project.source().files().get(0).toAbsolutePath().normalize().getParent())) {
            lines.add("directory: " + YamlText.word(relative(directory, output).replaceFirst("^$", ".")));
        }
        String stem = output.getFileName().toString().replaceAll("\\.ya?ml$", "");
        if (!(stem.equals("longhaul") ? project.name() : stem).matches("(?!longhaul$)\\w[\\w.-]{0,62}")) {
            lines.add("name: my-cluster");
        }
        if (!project.source().profiles().isEmpty()) {
            lines.add("profiles: " + YamlText.list(project.source().profiles()));
        }
    }

    private void addRegions() {
        comment("Guess: each group of replicas is spread over the regions in turn.");
        for (Group group : layout.groups()) {
            layout.neededBy(group).forEach(needed -> comment(group + " cannot start without " + needed + "."));
            if (!group.isReplicated()) {
                comment(group + describeSingle(group));
            }
        }
        project.services().stream().filter(one -> GlobalServices.isGlobal(one)
                && placed.values().stream().anyMatch(names -> names.contains(one.name()))).map(this::describeGlobal)
                .filter(text -> placed.size() > 1).distinct().forEach(this::comment);
        layout.doubts().forEach(doubt -> comment("TODO: " + doubt));
        lines.add("regions:");
        placed.forEach((region, names) -> lines.add("  " + YamlText.word(region) + ": " + YamlText.list(names)));
    }

    private String describeGlobal(ComposeService service) {
        String name = service.service();
        if (!service.name().equals(name)) {
            return name + " runs on every machine, so each region has a copy.";
        }
        return GlobalServices.obstacle(project, service)
                .map(why -> "TODO: " + name + " is global, but has one copy here, because " + why
                        + ". Change that in a second"
                        + " Compose file, and repeat 'longhaul init' with --force.")
                .orElse("TODO: check that the constraints of the global service " + name
                        + " select one machine. Otherwise"
                        + " replace it with " + name + "-1, " + name + "-2 and so on, one in each region.");
    }

    private String describeSingle(Group group) {
        if (group.recipe().role() == Role.BALANCER) {
            return " is a single load balancer, so it and its region will be single points of failure.";
        }
        boolean used = group.equals(inference.product())
                || layout.groups().stream().anyMatch(other -> other.refersTo(group));
        return " has no replica, so it runs in the first region."
                + (used ? "" : " If the cluster does not need it, move it to 'without'.");
    }

    private void addServices(String key, List<Evidence> services, String comment) {
        if (!services.isEmpty()) {
            comment(comment);
            lines.add(key + ": " + YamlText.list(services.stream().map(Evidence::name).toList()));
        }
    }

    private void comment(String text) {
        lines.add(YamlText.comment("", text));
    }

    /** The content of the file. */
    public String text() {
        return String.join("\n", lines);
    }

    /** The product that the requests go to, and its services. */
    public String product() {
        return inference.title();
    }

    /** The choices of this draft, as lines for the console. */
    public List<String> plan() {
        List<String> plan = new ArrayList<>();
        List<String> sets = layout.sets().stream().filter(set -> set.size() > 1).map(Draft::joined).toList();
        addRows(plan, "Service under test", List.of(product()));
        addRows(plan, "Clients connect to", List.of(joined(inference.endpoints())));
        addRows(plan, "Replica groups", sets.isEmpty() ? List.of("none") : sets);
        addRows(plan, "Regions",
                placed.entrySet().stream().map(region -> region.getKey() + ": " + joined(region.getValue())).toList());
        addRows(plan, "Exempt from faults", List.of(joined(layout.roles().jobs())));
        addRows(plan, "Not started", List.of(joined(layout.roles().without())));
        if (sets.isEmpty()) {
            plan.add("Warning: no service has a replica, so there is no failover to measure.");
        }
        if (layout.sets().size() > 1) {
            for (Evidence one : RequestPath.unreplicated(layout, inference.product())) {
                plan.add("Warning: requests pass through " + one + ", which has no replica. If they need it, the"
                        + " verdict will be Fail. Add replicas in a second Compose file.");
            }
        }
        return plan;
    }

    static void addRows(List<String> plan, String label, List<String> rows) {
        for (int row = 0; row < rows.size(); row++) {
            plan.add(String.format("  %-20s%s", row == 0 ? label + ":" : "", rows.get(row)));
        }
    }

    private static String joined(List<?> items) {
        return items.isEmpty() ? "none" : items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** The line number and first sentence of each comment that asks the user to check or complete the file. */
    public List<String> gaps() {
        return gaps(text());
    }

    /** The same for the text of any draft. */
    public static List<String> gaps(String text) {
        List<String> all = text.lines().map(line -> line.replaceFirst("^[ #]+", "")).toList();
        return Stream.iterate(0, line -> line + 1).limit(all.size()).filter(line -> all.get(line).startsWith("TODO"))
                .map(line -> "line " + (line + 1) + String.join(" ", all.subList(line, all.size()))
                        .replaceFirst("TODO(.*?\\.)( .*)?$", "$1"))
                .toList();
    }

    /** What will keep the services from running or from finding each other, each with its fix. */
    public List<String> hazards() {
        List<String> found = new ArrayList<>();
        for (Evidence one : Stream.concat(layout.groups().stream().flatMap(group -> group.services().stream()),
                layout.roles().jobs().stream()).toList()) {
            ComposeService service = project.services().stream().filter(each -> each.name().equals(one.name()))
                    .findFirst().orElseThrow();
            Hazards.refusal(service).ifPresent(why -> found.add(service.name() + " cannot be stretched: " + why
                    + ". Override that key in a second Compose file, or list the service under 'without'."));
            List<String> privileges = Hazards.privileges(service);
            if (!privileges.isEmpty()) {
                found.add(service.name() + " has access to the host (" + String.join(", ", privileges) + "). If you"
                        + " trust it, add -Dprivileged to the commands below. Otherwise list it under 'without'.");
            }
            Hazards.missingFiles(service).forEach(file -> found.add(service.name() + " uses " + file + ", which does"
                    + " not exist. Create it, or pass --project-directory if paths start in another directory."));
            Hazards.usesHost(service).ifPresent(found::add);
        }
        return found;
    }
}
