package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.init.Recipe.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Sorts a project's services into jobs, dashboards and groups of replicas, and picks the group to test. */
final class Layout {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final List<Evidence> jobs = new ArrayList<>();
    private final List<Evidence> without = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();

    /** Services with the same role, which belong in different regions. */
    record Group(Recipe recipe, List<Evidence> services) {
        List<String> names() {
            return services.stream().map(Evidence::name).toList();
        }
    }

    Layout(ComposeProject project) {
        Map<Recipe, List<Evidence>> byRecipe = new LinkedHashMap<>();
        Map<Evidence, Recipe> all = new LinkedHashMap<>();
        project.services().stream().sorted(Comparator.comparing(service -> padded(service.name())))
                .map(service -> new Evidence(project, service)).forEach(one -> all.put(one, Recipe.of(one)));
        // A project that has nothing else is a cluster of the very things that would be left out.
        if (all.values().stream().allMatch(recipe -> recipe.role() == Role.JOB || recipe.role() == Role.DASHBOARD)) {
            all.replaceAll((service, recipe) -> Recipe.UNKNOWN);
        }
        all.forEach((one, recipe) -> {
            boolean besideDashboard = all.keySet().stream().anyMatch(other -> all.get(other).role() == Role.DASHBOARD
                    && one.service().sidecarOf().equals(Optional.of(other.service().service())));
            if (recipe.role() == Role.DASHBOARD || besideDashboard) {
                without.add(one);
            } else if (recipe.role() == Role.JOB || project.isAwaited(one.service())
                    || one.service().sidecarOf().isPresent()) {
                jobs.add(one);
            } else {
                byRecipe.computeIfAbsent(recipe, first -> new ArrayList<>()).add(one);
            }
        });
        Recipe.ALL.stream().filter(byRecipe::containsKey).forEach(recipe -> addKnown(recipe, byRecipe.get(recipe)));
        addUnknown(byRecipe.getOrDefault(Recipe.UNKNOWN, List.of()));
    }

    /** Sorts node10 after node9. */
    private static String padded(String name) {
        return NUMBER.matcher(name).replaceAll(number -> "0".repeat(Math.max(0, 9 - number.group().length())) + "$0");
    }

    private void addKnown(Recipe recipe, List<Evidence> services) {
        List<Evidence> members = services.stream().filter(one -> Recipe.finds(recipe.members(), one.text())).toList();
        List<Evidence> others = services.stream().filter(one -> !members.contains(one)).toList();
        List.of(members, others).stream().filter(part -> !part.isEmpty())
                .forEach(part -> groups.add(new Group(recipe, part)));
    }

    /** Services whose names resemble no other's, such as alice and bob, are grouped by their image alone. */
    private void addUnknown(List<Evidence> services) {
        Map<List<Object>, List<Evidence>> found = new LinkedHashMap<>();
        for (Evidence service : services) {
            List<Evidence> alike = services.stream().filter(other -> other.repositories().equals(service.repositories())
                    && differByIndex(service.name(), other.name())).toList();
            found.computeIfAbsent(List.of(service.repositories(), alike.size() > 1 ? alike.get(0).name() : ""),
                    first -> new ArrayList<>()).add(service);
        }
        found.values().forEach(group -> groups.add(new Group(Recipe.UNKNOWN, group)));
    }

    private static boolean differByIndex(String one, String other) {
        return one.replaceAll("[-_]?\\d+", "").equals(other.replaceAll("[-_]?\\d+", ""))
                || one.length() == other.length() && one.matches(".*\\D")
                        && IntStream.range(0, one.length()).filter(at -> one.charAt(at) != other.charAt(at))
                                .count() == 1;
    }

    List<Evidence> jobs() {
        return jobs;
    }

    List<Evidence> without() {
        return without;
    }

    /** Known products in the order of the recipes, then the unknown ones. */
    List<Group> groups() {
        return groups;
    }

    List<Group> groups(Role role) {
        return groups.stream().filter(group -> group.recipe().role() == role).toList();
    }

    /** Prefers a replicated group to a single service, and then the earlier recipe or the larger unknown group. */
    Group product() {
        return groups(Role.PRODUCT).stream()
                .min(Comparator.comparing((Group group) -> group.services().size() == 1).thenComparing(
                        group -> group.recipe() == Recipe.UNKNOWN ? 1.0 / group.services().size() : 0))
                .orElseGet(() -> new Group(Recipe.UNKNOWN, groups.get(0).services()));
    }

    /** Spreads each group over the regions in turn. Regions that get no service are left out. */
    Map<String, List<String>> spread(List<String> regions) {
        Map<String, List<String>> placed = new LinkedHashMap<>();
        for (Group group : groups) {
            for (int index = 0; index < group.services().size(); index++) {
                placed.computeIfAbsent(regions.get(index % regions.size()), first -> new ArrayList<>())
                        .add(group.names().get(index));
            }
        }
        return placed;
    }
}
