package dev.longhaul.chaos.product.tuning;

import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the program that an entry under {@code settings} is meant for, and refuses what that cannot take.
 *
 * @param timing the names of the system's timing settings, for hints
 */
record SettingNames(List<SettingPlace> places, List<String> timing) {
    /** A name this close to a known one is taken for a misspelling. */
    private static final int TYPO_DISTANCE = 2;

    record Found(SettingPlace place, KnownSetting setting) {
        String key() {
            return place.name() + "." + setting.name();
        }
    }

    /** Whether an entry only explains a setting that a derived descriptor's files can no longer have. */
    boolean isObsolete(StatedSetting entry) {
        boolean declared = places.stream().flatMap(place -> place.list().settings().stream())
                .anyMatch(setting -> setting.name().equals(entry.key()));
        return entry.value().isEmpty() && declared && known(places, entry.key()).isEmpty();
    }

    Found find(StatedSetting entry) {
        if (places.isEmpty()) {
            throw entry.error("the descriptor does not say where its processes take settings"
                    + Nearest.hint(entry.key(), timing) + ". Add the key 'configuration' to it.");
        }
        Optional<SettingPlace> named = places.stream().filter(place -> entry.key().startsWith(place.name() + "."))
                .findFirst();
        String name = named.map(place -> entry.key().substring(place.name().length() + 1)).orElse(entry.key());
        List<Found> known = known(named.map(List::of).orElse(places), name);
        if (known.isEmpty()) {
            // In Patroni's file, the block 'postgresql' has the name of another program.
            known = known(places, entry.key());
        }
        if (known.size() > 1) {
            throw entry.error("more than one process has this setting. Write "
                    + known.stream().map(Found::key).collect(Collectors.joining(" or ")) + ".");
        }
        Found found = known.isEmpty() ? unlisted(entry, named.map(List::of).orElse(places), name) : known.getFirst();
        entry.value().ifPresent(value -> check(entry, found, found.setting().canonical(value)));
        return found;
    }

    private static List<Found> known(List<SettingPlace> candidates, String name) {
        List<Found> known = new ArrayList<>();
        candidates.forEach(place -> place.find(name).ifPresent(setting -> known.add(new Found(place, setting))));
        return known;
    }

    private Found unlisted(StatedSetting entry, List<SettingPlace> candidates, String name) {
        List<String> right = new ArrayList<>(timing);
        candidates.forEach(place -> place.settings().forEach(setting -> right.add(setting.name())));
        String last = name.substring(name.lastIndexOf('.') + 1);
        Optional<String> meant = right.stream()
                .filter(other -> Nearest.distance(other, name) <= TYPO_DISTANCE
                        || Nearest.distance(other, last) <= TYPO_DISTANCE)
                .min((one, other) -> Nearest.distance(one, last) - Nearest.distance(other, last));
        if (meant.isPresent() && entry.usual().isEmpty() && entry.value().isPresent()) {
            throw entry.error("unknown setting; did you mean '" + meant.get() + "'? If the name is right, give its"
                    + " default too, as in {value: 5s, default: 60s}.");
        }
        if (candidates.size() > 1) {
            throw entry.error("Longhaul does not know which process has this setting. Write PROCESS." + name
                    + ", where PROCESS is one of: "
                    + candidates.stream().map(SettingPlace::name).collect(Collectors.joining(", ")) + ".");
        }
        SettingPlace place = candidates.getFirst();
        KnownSetting setting = place.unlisted(name);
        if (!place.canHave(setting)) {
            throw entry.error(place.file() + " has no block " + String.join(".", place.path(setting).subList(0, 2))
                    + ", and Longhaul adds none.");
        }
        if (place.isUnchecked(setting) && entry.value().isPresent()) {
            Warnings.add(place.name() + " ignores unknown names in this block, so check the spelling of " + name + ".");
        }
        return new Found(place, setting);
    }

    private static void check(StatedSetting entry, Found found, String value) {
        KnownSetting setting = found.setting();
        SettingPlace place = found.place();
        if (place.isReserved(setting)) {
            throw entry.error("the test depends on the descriptor's own value. Remove this setting, or write a"
                    + " descriptor with 'like' and 'change'.");
        }
        if (!setting.words().isEmpty() && !setting.words().contains(value)) {
            throw entry.error("invalid value" + Nearest.hint(value, setting.words()) + " (valid values: "
                    + String.join(", ", setting.words()) + ")");
        }
        if (!setting.words().contains(value) && isSecret(setting.name(), value)) {
            throw entry.error("this looks like a secret, and reports show every setting. Remove it: Longhaul creates"
                    + " the secrets of each test cluster.");
        }
        try {
            place.list().format().write(new Source(place.file(), place.text()), place.path(setting), value);
        } catch (IllegalArgumentException | BadFile impossible) {
            throw entry.error("cannot write this into " + place.file() + ": " + impossible.getMessage());
        }
    }

    private static boolean isSecret(String name, String value) {
        Secrets secrets = new Secrets();
        if (!value.matches("\\d{1,4}[a-z]{0,3}")) {
            secrets.addVariable(name, value);
        }
        secrets.search(value);
        return !secrets.values().isEmpty();
    }
}
