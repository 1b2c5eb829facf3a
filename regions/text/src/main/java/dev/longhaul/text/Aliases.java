package dev.longhaul.text;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Standard terms that users may type in place of Longhaul's released names. An alias applies only where its released
 * name is valid, and never hides a valid name. Readers resolve aliases at once, so recorded files keep the released
 * names. Case, spaces, {@code -} and {@code _} do not matter in an alias.
 */
public enum Aliases {
    /** Values of properties, and keys and values in YAML files. */
    WORDS("""
            topology world worlds
            topologies worlds world
            partition cut-off
            network-partition cut-off
            leader-partition cut-off
            inbound-partition deaf
            outbound-partition mute
            one-way-partition one-way
            reject refuse
            leader-kill kill dies
            Failover TimeToLeader
            SpuriousElections ElectionFrequency
            steady-state quiet
            quorum majority
            local-read stale_get
            local-reads stale_reads
            split-brain two_active
            revoked withdrawn
            simulation simulated
            non-voters nonVoters
            learners nonVoters
            rtt roundTrips
            product system
            deployment system
            far-replica far-copy
            openbao-far-replica openbao-far-copy
            """);

    /** Released names that are standard terms themselves, so that help and errors keep showing them. */
    private static final List<String> STANDARD = List.of("kill", "simulated", "TimeToLeader", "ElectionFrequency");

    private final Map<String, List<String>> table = new LinkedHashMap<>();

    /** Each row is an alias, followed by the released names that it can mean. */
    Aliases(String rows) {
        rows.lines().map(row -> List.of(row.split(" ")))
                .forEach(row -> table.put(row.get(0), row.subList(1, row.size())));
    }

    /** Every alias, in the order of preference. */
    public List<String> all() {
        return List.copyOf(table.keySet());
    }

    /** The member of {@code valid} that {@code word} is an alias of; otherwise {@code word} itself. */
    public String resolve(String word, Collection<String> valid) {
        Optional<String> own = spelled(word, valid);
        return spelled(word, table.keySet()).stream().flatMap(alias -> table.get(alias).stream())
                .flatMap(name -> spelled(name, valid).stream()).filter(name -> own.orElse(name).equals(name))
                .findFirst().orElse(word);
    }

    /** The aliases of {@code name}, which is one of {@code valid}; the preferred one first. */
    public List<String> of(String name, Collection<String> valid) {
        return table.keySet().stream().filter(alias -> !alias.equals(name) && resolve(alias, valid).equals(name))
                .toList();
    }

    /** The spelling of {@code name} that help and errors show. */
    public String preferred(String name, Collection<String> valid) {
        return STANDARD.contains(name) ? name : of(name, valid).stream().findFirst().orElse(name);
    }

    /** The valid names followed by their aliases: the candidates for "did you mean". */
    public List<String> with(Collection<String> valid) {
        return Stream.concat(valid.stream(),
                table.keySet().stream().filter(alias -> !resolve(alias, valid).equals(alias))).toList();
    }

    /** The candidate that equals the word but for case, spaces, {@code -} and {@code _}. */
    public static Optional<String> spelled(String word, Collection<String> candidates) {
        String wanted = letters(word);
        return candidates.stream().filter(candidate -> letters(candidate).equals(wanted)).findFirst();
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    }
}
