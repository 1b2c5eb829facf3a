package dev.longhaul.chaos;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the groups of packages in which each depends on every other, directly or not. */
final class PackageCycles {
    private static final String PREFIX = "dev.longhaul.";

    private PackageCycles() {
    }

    /** Returns one line for each group. */
    static List<String> of(JavaClasses classes) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : classes) {
            Set<String> used = uses.computeIfAbsent(type.getPackageName(), name -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().forEach(one -> used.add(one.getTargetClass().getPackageName()));
        }
        Map<String, Set<String>> reaches = uses.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> reachable(name, uses)));
        return uses.keySet().stream()
                .map(name -> reaches.get(name).stream().filter(other -> reaches.get(other).contains(name))
                        .map(other -> other.substring(PREFIX.length())).toList())
                .filter(group -> group.size() > 1).map(group -> String.join(" ", group)).distinct().toList();
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> uses) {
        Set<String> seen = new TreeSet<>(Set.of(start));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            uses.get(open.remove()).stream().filter(uses::containsKey).filter(seen::add).forEach(open::add);
        }
        return seen;
    }
}
