package dev.longhaul.chaos.product.draft;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a group whose members can replace each other, and so belong in different regions.
 *
 * @param doubt what the user must check
 */
record ReplicaSets(List<List<Evidence>> sets, Optional<String> doubt) {
    /** Members that share such a setting belong together, which is the opposite of members that share a shard. */
    private static final Pattern LOCATION = Pattern
            .compile("(?i)(?<![a-z])(?<!time.)(zone|rack|dc|region|locality|data.?center)(?![a-z])");
    private static final int SMALLEST_SHARDED = 4;

    /** @param all the services of the project */
    static ReplicaSets of(Group group, List<Evidence> all) {
        List<Evidence> members = group.services();
        List<List<Evidence>> byName = split(members, Evidence::stem);
        List<List<List<Evidence>>> bySetting = keys(members).filter(LOCATION.asPredicate().negate())
                .sorted(Comparator.comparing(key -> !key.matches("(?i).*shard.*"))).map(key -> split(members, key))
                .filter(ReplicaSets::hasSeveralSets).toList();
        boolean confirmed = bySetting.contains(byName);
        List<List<Evidence>> sets = confirmed
                ? byName
                : bySetting.stream().filter(parts -> parts.stream().allMatch(part -> part.size() > 1))
                        .max(Comparator.comparing(List::size))
                        .orElse(hasSeveralSets(byName) ? byName : List.of(members));
        Optional<String> location = keys(members).filter(LOCATION.asPredicate())
                .filter(key -> split(members, key).size() > 1).findFirst();
        if (location.isPresent()) {
            return doubtful(sets, "check the regions of " + group + ", which differ in " + location.get() + "."
                    + " Services with the same value belong in one region. The draft assumes that all of them form"
                    + " one cluster.");
        }
        if (sets.size() > 1) {
            return confirmed && !group.isKnown()
                    ? new ReplicaSets(sets, Optional.empty())
                    : doubtful(sets, "check that each of these is a replica set: " + sets.stream().map(List::toString)
                            .collect(Collectors.joining(", ")) + ". Services that hold the same data belong in"
                            + " different regions." + (group.isKnown() ? " The requests assume one cluster." : ""));
        }
        if (!group.isKnown() && members.size() >= SMALLEST_SHARDED) {
            return doubtful(sets, "check that " + group + " are one replica set. If they form shards, give the"
                    + " members of each shard different regions.");
        }
        boolean scaled = split(members, Evidence::set).size() == 1;
        boolean usedTogether = all.stream().anyMatch(user -> members.stream().allMatch(user::refersTo));
        return scaled || (byName.size() == 1
                ? usedTogether || areLinked(members, all)
                : group.isKnown() && areLinked(members, all))
                        ? new ReplicaSets(sets, Optional.empty())
                        : doubtful(sets, "check that " + group
                                + " are replicas of each other. They run the same program, but"
                                + " may have different roles. If you join them by hand, add those steps to 'setup'.");
    }

    /** The settings that every member has. One that only some have marks a role, such as the first of each shard. */
    private static Stream<String> keys(List<Evidence> members) {
        return members.get(0).allSettings().keySet().stream()
                .filter(key -> members.stream().allMatch(one -> one.allSettings().containsKey(key)));
    }

    private static ReplicaSets doubtful(List<List<Evidence>> sets, String doubt) {
        return new ReplicaSets(sets, Optional.of(doubt));
    }

    /** Whether each member has to do with another, or all of them with one service, such as a lock store. */
    private static boolean areLinked(List<Evidence> members, List<Evidence> all) {
        return members.stream().allMatch(one -> members.stream().anyMatch(to -> one.addresses(to) || to.addresses(one)))
                || all.stream().anyMatch(hub -> members.stream().allMatch(one -> reaches(one, hub, all)));
    }

    /** Each server may have a proxy of its own in front of the database. */
    private static boolean reaches(Evidence one, Evidence hub, List<Evidence> all) {
        return one.refersTo(hub) || all.stream().anyMatch(
                via -> one.addresses(via) && via.refersTo(hub) && Recipe.of(via).role() == Recipe.Role.BALANCER);
    }

    static boolean hasSeveralSets(List<List<Evidence>> parts) {
        return parts.stream().filter(part -> part.size() > 1).count() > 1;
    }

    private static List<List<Evidence>> split(List<Evidence> members, String setting) {
        return split(members, one -> one.allSettings().get(setting));
    }

    /** Keeps the order of the services. */
    static List<List<Evidence>> split(Collection<Evidence> services, Function<Evidence, Object> key) {
        return List.copyOf(services.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values());
    }
}
