package dev.longhaul.chaos.scenario;

import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.ProfileException;
import dev.longhaul.regions.World;
import dev.longhaul.text.UserPaths;
import java.util.List;

/** The topologies of a run: those that {@code -Dregions} names, or the one that {@code -Dsites} lists. */
final class TopologyChoices {
    static final String REGIONS = "regions";
    static final String SITES = "sites";

    private TopologyChoices() {
    }

    /** Whether the user chose a topology with either property. */
    static boolean chosen(GivenProperties given) {
        return given.has(REGIONS) || given.has(SITES);
    }

    /** Whether a property lists sites. {@code -Dregions} takes such a list too, as every name of a topology does. */
    static boolean listsSites(String property, String value) {
        return property.equals(SITES) || property.equals(REGIONS) && CloudSites.isList(value);
    }

    static List<World> of(GivenProperties given) {
        String property = given.has(SITES) ? SITES : REGIONS;
        if (listsSites(property, given.value(property))) {
            return List.of(sites(given, property));
        }
        List<World> worlds = given.words(REGIONS).stream()
                .map(name -> World.load(UserPaths.isPath(name) ? name : Choices.oneOf(REGIONS, name, World.names())))
                .toList();
        GivenProperties.refuseTwice(REGIONS, worlds.stream().map(World::name).toList());
        return worlds;
    }

    private static World sites(GivenProperties given, String property) {
        if (given.direct()) {
            given.refuse(property, "-Dproxy=none connects the nodes directly, so Longhaul cannot add latency."
                    + " Use -Dregions=single-zone instead.");
        }
        if (given.has(REGIONS)) {
            given.refuse(SITES, "cannot be combined with -Dregions, because each of them selects the topology."
                    + " Remove one of the two.");
        }
        try {
            return CloudSites.topology(given.value(property));
        } catch (ProfileException wrong) {
            throw new BadChoice(property, given.value(property), wrong.getMessage());
        }
    }
}
