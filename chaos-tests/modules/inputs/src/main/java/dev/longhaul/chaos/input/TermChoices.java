package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The entries of {@code -Dtimeouts} in a product's own terms. Each applies to the systems that have its settings. */
final class TermChoices {
    private TermChoices() {
    }

    static Map<String, Long> parse(String property, String word) {
        try {
            return Terms.parse(word);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(property, word, wrong.getMessage());
        }
    }

    /** Returns the entries that apply to a system, or to the built-in node if it is empty. */
    static List<String> words(Optional<DescribedSystem> system, List<String> all) {
        List<String> words = all.stream().filter(word -> !Terms.is(word) || takes(system, word)).toList();
        return words.isEmpty() ? List.of(SystemChoices.SHIPPED) : words;
    }

    /**
     * Gives each deployment the entries that apply to it, in place of the timeouts in its file.
     *
     * @throws BadChoice if an entry applies to no system
     */
    static void apply(List<String> all, List<SystemChoice> systems) {
        List<String> terms = all.stream().filter(Terms::is).toList();
        for (String word : terms) {
            if (systems.stream().noneMatch(system -> takes(system.described(), word))) {
                throw new BadChoice(Settings.TIMEOUTS.name(), word, refusal(word, systems));
            }
        }
        systems.replaceAll(system -> {
            if (system.option().isEmpty() || terms.stream().noneMatch(word -> takes(system.described(), word))) {
                return system;
            }
            return new SystemChoice(system.described(), words(system.described(), all).stream()
                    .filter(word -> Terms.is(word) || word.equals(SystemChoices.SHIPPED))
                    .map(word -> SystemChoices.setting(system.described().orElseThrow(), word)).distinct().toList(),
                    system.option());
        });
    }

    /** Warns of entries such as {@code ttl=60,loop_wait=20}, whose comma may be meant as a plus. */
    static Optional<String> warning(String system, List<Timeouts> chosen) {
        List<Set<String>> names = chosen.stream().map(timeouts -> Terms.parse(timeouts.terms()).keySet())
                .filter(keys -> !keys.isEmpty()).toList();
        return names.size() > 1 && names.stream().flatMap(Set::stream).distinct().count() == names.stream()
                .mapToLong(Set::size).sum()
                        ? Optional.of("Warning: each entry of -Dtimeouts is a separate configuration of " + system
                                + ". To combine settings, join them with '+'.")
                        : Optional.empty();
    }

    private static Optional<NodeTiming> settings(Optional<DescribedSystem> system) {
        return system.flatMap(product -> product.descriptor().timing()).flatMap(Timing::settings);
    }

    private static boolean takes(Optional<DescribedSystem> system, String word) {
        return settings(system).filter(own -> Terms.parse(word).keySet().stream()
                .anyMatch(name -> own.tuning().nameOrSwitch(name).isPresent())).isPresent();
    }

    private static String refusal(String word, List<SystemChoice> systems) {
        String name = Terms.parse(word).keySet().iterator().next();
        return systems.stream().map(system -> settings(system.described())
                .map(own -> system.name() + " has no setting '" + name + "'" + Nearest.hint(name, own.names())
                        + ". " + own.hint())
                .orElse(system.hasDescriptor()
                        ? system.name() + " declares no timing settings."
                        : "the built-in node takes only MIN-MAX. Choose a product with -Dsystems."))
                .collect(Collectors.joining(" "));
    }
}
