package dev.longhaul.chaos.product.draft;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Services that run the same program for the same purpose. They form one replica set, or one for each shard. */
record Group(Recipe recipe, List<Evidence> services) {
    List<String> names() {
        return services.stream().map(Evidence::name).distinct().toList();
    }

    /** Each member with its most likely port, or with 0. The pods of a Deployment share one name. */
    List<String> endpoints(Function<Evidence, List<Integer>> ports) {
        return services.stream().map(one -> one.host() + ":" + ports.apply(one).stream().findFirst().orElse(0))
                .distinct().toList();
    }

    /** The product, and its workloads. */
    String title() {
        return isKnown() ? recipe.name() + " (" + this + ")" : toString();
    }

    boolean isEponymous() {
        return first().workload().image().eponymous();
    }

    Evidence first() {
        return services.get(0);
    }

    boolean isReplicated() {
        return services.size() > 1;
    }

    boolean isKnown() {
        return recipe != Recipe.UNKNOWN;
    }

    boolean publishes() {
        return services.stream().anyMatch(Evidence::isEntry);
    }

    boolean refersTo(Group other) {
        return !equals(other) && services.stream().anyMatch(one -> other.services.stream().anyMatch(one::refersTo));
    }

    /** Services that share an env_file seem to refer to each other. Their start order then gives the direction. */
    boolean uses(Group other) {
        return refersTo(other) && (!other.refersTo(this) || dependsOn(other) && !other.dependsOn(this));
    }

    private boolean dependsOn(Group other) {
        return services.stream().anyMatch(one -> other.services.stream().anyMatch(one::dependsOn));
    }

    @Override
    public String toString() {
        return services.stream().map(Evidence::label).distinct().collect(Collectors.joining(", "));
    }
}
