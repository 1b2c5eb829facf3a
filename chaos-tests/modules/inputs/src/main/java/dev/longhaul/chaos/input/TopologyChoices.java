package dev.longhaul.chaos.input;

import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.World;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.ProfileException;
import java.util.List;
import java.util.Optional;

/** The topologies of a run: those that {@code -Dregions} names, or the one that {@code -Dsites} lists. */
final class TopologyChoices {
    private TopologyChoices() {
    }

    /** Returns the topologies. Without a proxy there is no latency, which changes the default. */
    static List<World> of(SettingValues values) {
        boolean sites = values.has(Settings.SITES);
        Setting<List<World>> setting = sites ? Settings.SITES : Settings.REGIONS;
        if (DirectLinks.chosen(values)) {
            values.enter(Mode.NO_PROXY);
            if (sites || CloudSites.isList(values.text(setting))) {
                throw values.error(setting, "-Dproxy=none connects the nodes directly, so Longhaul cannot add latency."
                        + " Use -Dregions=single-zone instead.");
            }
        }
        values.ignore(sites ? Settings.REGIONS : Settings.SITES);
        return values.get(setting);
    }

    /** Parses {@code -Dregions}. It takes a list of sites too, as every name of a topology does. */
    static List<World> topologies(String name, String text) {
        if (CloudSites.isList(text)) {
            return sites(name, text);
        }
        List<World> worlds = Parsers.namesOrPaths(World::names).parse(name, text).stream()
                .map(word -> topology(name, word)).toList();
        Parsers.refuseDuplicates(name, worlds.stream().map(World::name).toList());
        return worlds;
    }

    private static World topology(String name, String word) {
        return Optional.of(word).filter(UserPaths::isPath).map(path -> Parsers.path(name, path)).filter(Study::is)
                .map(file -> Study.read(file).topology()).orElseGet(() -> World.load(word));
    }

    /** Parses {@code -Dsites}. */
    static List<World> sites(String name, String text) {
        try {
            return List.of(CloudSites.topology(text));
        } catch (ProfileException wrong) {
            throw new BadChoice(name, text, wrong.getMessage());
        }
    }
}
