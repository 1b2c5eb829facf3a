package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.ComposeService;
import dev.longhaul.chaos.compose.Hazards;
import dev.longhaul.chaos.compose.init.Layout.Group;
import dev.longhaul.chaos.compose.init.Recipe.Role;
import dev.longhaul.text.BadFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** A first version of a Compose project's file. Comments mark each guess, and each gap that the user must fill. */
@API(status = API.Status.INTERNAL)
public final class Draft {
    /** The usual name of the file. */
    public static final String FILE = "longhaul.yaml";

    private final ComposeProject project;
    private final Layout layout;
    private final List<String> lines = new ArrayList<>();

    /**
     * @param topology the value of the key {@code topology}
     * @param regions the topology's regions that have nodes
     * @param output the file that paths are relative to
     * @throws BadFile if the project has no service that could run in a region
     */
    public Draft(ComposeProject project, String topology, List<String> regions, Path output) {
        this.project = project;
        layout = new Layout(project);
        if (layout.groups().isEmpty()) {
            throw new BadFile(project.source().files().get(0) + ": the project has no service to test. If its services"
                    + " have profiles, enable them with --profile NAME.");
        }
        addSource(output);
        lines.add("topology: " + YamlText.word(topology));
        addRegions(regions);
        addServices("jobs", layout.jobs(), "Guess: these services only set up or assist the cluster. No fault targets"
                + " them.");
        addServices("without", layout.without(), "Guess: the cluster does not need these dashboards, monitoring"
                + " services or test clients. They do not run.");
        comment("To replace an image, add: images: {SERVICE: IMAGE}");
        lines.add("");
        comment(layout.product().recipe() == Recipe.UNKNOWN
                ? "Longhaul has no recipe for " + String.join(", ", layout.product().names()) + "."
                : "Guess: the system to test is " + product() + ".");
        lines.add(Requests.text(project, layout));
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

    private void addRegions(List<String> regions) {
        comment("Guess: each group of replicas is spread over the regions in turn.");
        for (Group group : layout.groups()) {
            if (group.services().size() == 1) {
                comment(group.names().get(0) + (group.recipe().role() == Role.BALANCER
                        ? " is a single load balancer, so it and its region will be single points of failure."
                        : " has no replica, so it runs in the first region. If the cluster does not need it, move it to"
                                + " 'without'."));
            }
        }
        lines.add("regions:");
        layout.spread(regions)
                .forEach((region, names) -> lines.add("  " + YamlText.word(region) + ": " + YamlText.list(names)));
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
        return layout.product().recipe().name() + " (" + String.join(", ", layout.product().names()) + ")";
    }

    /** The numbers of the lines, from 1, at which a comment asks the user to complete the file. */
    public List<Integer> gaps() {
        List<String> all = text().lines().toList();
        return Stream.iterate(1, line -> line + 1).limit(all.size())
                .filter(line -> all.get(line - 1).strip().startsWith("# TODO")).toList();
    }

    /** What will keep the services from running or from finding each other, each with its fix. */
    public List<String> hazards() {
        List<String> found = new ArrayList<>();
        for (Evidence one : Stream.concat(layout.groups().stream().flatMap(group -> group.services().stream()),
                layout.jobs().stream()).toList()) {
            ComposeService service = one.service();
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
