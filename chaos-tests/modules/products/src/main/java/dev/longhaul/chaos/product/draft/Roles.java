package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Separates the servers from the jobs and the services that need not run. A service's name never outweighs the
 * project's structure, and a choice that rests on one sign alone is recorded as a doubt.
 */
final class Roles {
    private final List<Evidence> all;
    private final Map<Evidence, Recipe> recipes = new LinkedHashMap<>();
    private final List<Evidence> jobs = new ArrayList<>();
    private final List<Evidence> without = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();

    /** @param chosen the services that the user wants to test */
    Roles(List<Evidence> all, List<Evidence> chosen) {
        this.all = all;
        all.forEach(one -> recipes.put(one, Recipe.of(one)));
        List<Evidence> free = all.stream().filter(one -> !isAttached(one)
                && chosen.stream().noneMatch(other -> other.runsTheSameAs(one) && other.stem().equals(one.stem())))
                .toList();
        free.stream().filter(one -> !one.workload().image().eponymous() && isUnneeded(one)).forEach(without::add);
        free.stream().filter(one -> !without.contains(one) && !one.is(Kind.SERVER) && isJob(one)).forEach(jobs::add);
        // A project that has nothing else is a cluster of the very things that would be left out.
        if (servers().keySet().stream().allMatch(this::isAttached)) {
            Stream.of(jobs, without, doubts).forEach(List::clear);
        }
        for (Evidence one : all.stream().filter(this::isAttached).toList()) {
            boolean orphan = without.stream()
                    .anyMatch(other -> one.workload().references().sidecarOf().equals(Optional.of(other.set())));
            (orphan || is(one, Role.DASHBOARD) ? without : jobs).add(one);
        }
    }

    private boolean isAttached(Evidence one) {
        return one.is(Kind.HELPER);
    }

    private boolean is(Evidence one, Role role) {
        return recipes.get(one).role() == role;
    }

    private Stream<Evidence> others(Evidence one) {
        return all.stream().filter(other -> other != one);
    }

    private boolean hasTwin(Evidence one) {
        return others(one).anyMatch(one::runsTheSameAs);
    }

    private boolean isUnneeded(Evidence one) {
        if (is(one, Role.DASHBOARD)) {
            // Monitoring is the product if nothing else has replicas.
            return !hasTwin(one) || all.stream().anyMatch(other -> is(other, Role.PRODUCT) && hasTwin(other));
        }
        if (!Recipe.isNamedLike(Role.DASHBOARD, one) || others(one)
                .anyMatch(other -> is(other, Role.PRODUCT) && !other.runsTheSameAs(one) && other.refersTo(one))) {
            return false;
        }
        doubts.add("only its name suggests that " + one + " is a dashboard or a test client. If requests need it, move"
                + " it from 'without' to a region.");
        return true;
    }

    private boolean isJob(Evidence one) {
        boolean serves = !is(one, Role.JOB) && recipes.get(one).isRunBy(one.configuration().script());
        boolean client = Recipe.with(Role.JOB).isRunBy(one.configuration().script());
        if (serves || !one.published().isEmpty() || others(one).anyMatch(other -> other.addresses(one))) {
            return false;
        }
        boolean named = Recipe.isNamedLike(Role.JOB, one);
        boolean lasts = one.is(Kind.LASTING);
        if (hasTwin(one) && !client && !(named && others(one).filter(one::runsTheSameAs)
                .allMatch(twin -> Recipe.isNamedLike(Role.JOB, twin)))) {
            return false;
        }
        boolean borrowsImage = !one.program().isEmpty()
                && others(one).anyMatch(other -> other.hasImageOf(one) && !other.runsTheSameAs(one));
        boolean tool = is(one, Role.JOB);
        // A service that shares a mount with this one may only wait for its files.
        boolean awaited = others(one).anyMatch(other -> other.dependsOn(one) && !other.sharesMountWith(one));
        long signs = Stream.of(named, client || tool, borrowsImage && (named || !awaited && !hasNamesake(one)))
                .filter(sign -> sign).count();
        boolean unexplained = recipes.get(one) == Recipe.UNKNOWN && one.ports().isEmpty() && !hasNamesake(one);
        boolean callsCluster = !awaited && others(one).anyMatch(other -> one.refersTo(other) && hasTwin(other));
        if (lasts ? signs < 2 : signs == 0 && !(unexplained && callsCluster)) {
            if (signs > 0 || unexplained) {
                doubts.add("check that " + one + " is a server. It publishes no port, and no service connects to it."
                        + " If it only sets the cluster up, move it to 'jobs'.");
            }
            return false;
        }
        if (lasts || signs < 2) {
            doubts.add("check that " + one + " only sets the cluster up. It publishes no port, and no service connects"
                    + " to it. If it is a server, move it from 'jobs' to a region. If it is a test client, move it to"
                    + " 'without'.");
        }
        return true;
    }

    /** The first node of a cluster often has a command of its own. */
    private boolean hasNamesake(Evidence one) {
        return others(one).anyMatch(other -> other.hasImageOf(one) && other.stem().equals(one.stem()));
    }

    /** The services that get a region, each with its recipe. */
    Map<Evidence, Recipe> servers() {
        Map<Evidence, Recipe> servers = new LinkedHashMap<>(recipes);
        servers.keySet().removeIf(one -> jobs.contains(one) || without.contains(one));
        servers.replaceAll((one, recipe) -> is(one, Role.JOB) || is(one, Role.DASHBOARD) ? Recipe.UNKNOWN : recipe);
        return servers;
    }

    List<Evidence> jobs() {
        return jobs;
    }

    List<Evidence> without() {
        return without;
    }

    List<String> doubts() {
        return doubts;
    }
}
