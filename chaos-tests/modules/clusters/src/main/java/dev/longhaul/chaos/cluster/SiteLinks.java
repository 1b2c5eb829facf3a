package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every link between two groups of sites. A link fault has this form if it names two sites or targets a region.
 *
 * @param oneWay whether only the traffic from the first group to the second is affected
 */
public record SiteLinks(List<String> from, List<String> to, boolean oneWay) {
    /**
     * Returns the sites that a fault separates, or nothing if the fault acts on single nodes.
     *
     * @param nodes the nodes that {@code Roles.aim} chose
     */
    public static Optional<SiteLinks> of(Fault fault, List<Integer> nodes, World world) {
        if (fault.target() instanceof Target.Between sites) {
            return Optional.of(new SiteLinks(List.of(sites.first()), List.of(sites.second()), sites.oneWay()));
        }
        if (!(fault.target() instanceof Target.Region region) || !selectsLinks(fault)) {
            return Optional.empty();
        }
        List<String> own = List.of(region.name());
        List<String> rest = world.sites().stream().filter(site -> !own.contains(site)).toList();
        List<String> chosen = nodes.stream().map(world.nodes()::get).distinct().filter(rest::contains).toList();
        int half = chosen.size() / 2;
        SiteLinks links = switch (CutLinks.which(fault)) {
            case AROUND -> new SiteLinks(own, rest, false);
            case INTO -> new SiteLinks(rest, own, true);
            case OUT_OF -> new SiteLinks(own, rest, true);
            case PAIR -> new SiteLinks(own, chosen, false);
            case ONE_LINK -> new SiteLinks(own, chosen, true);
            case BRIDGED_HALVES -> new SiteLinks(chosen.subList(0, half), chosen.subList(half, chosen.size()), false);
            case RING -> new SiteLinks(List.of(), List.of(), false);
        };
        return Optional.of(links).filter(found -> !found.from.isEmpty() && !found.to.isEmpty());
    }

    /** A swizzle isolates its nodes one by one, and a region loss also kills them. */
    private static boolean selectsLinks(Fault fault) {
        return fault.kind().nature().hits() == FaultNature.Hits.LINKS && fault.kind() != FaultKind.SWIZZLE;
    }

    /** Returns why this kind of fault cannot act between the two sites, or nothing if it can. */
    public static Optional<String> refusal(Fault fault, Target.Between sites) {
        String name = "the fault '" + fault.kind().text() + "'";
        if (!selectsLinks(fault)) {
            return Optional.of(name + " acts on nodes, not on the links between two sites. Target a region, or use"
                    + " 'partition' or a link fault such as 'slow'.");
        }
        Which which = CutLinks.which(fault);
        if (which == Which.AROUND || which == (sites.oneWay() ? Which.ONE_LINK : Which.PAIR)) {
            return Optional.empty();
        }
        return Optional.of(fault.kind().cut().isPresent()
                ? name + " selects its own links, so it cannot act " + sites.text() + ". Use 'partition' with"
                        + " 'between' for both directions, or with 'from' and 'to' for one direction."
                : "the two sites already select the links. Remove 'links: " + which.text() + "'. For one direction,"
                        + " use 'from' and 'to'.");
    }

    /** Returns why the topology has no link between the two sites, or nothing if it has one. */
    public static Optional<String> refusal(World world, Target.Between sites) {
        List<String> valid = world.sites();
        for (String site : List.of(sites.first(), sites.second())) {
            if (!valid.contains(site)) {
                return Optional.of("topology " + world.name() + " has no site '" + site + "'"
                        + Nearest.hint(site, valid) + " (valid sites: " + String.join(", ", valid) + ")");
            }
        }
        if (sites.first().equals(sites.second())) {
            return Optional.of("both ends are the site '" + sites.first() + "'. Name two different sites.");
        }
        if (!world.nodes().contains(sites.first()) && !world.nodes().contains(sites.second())) {
            return Optional.of(sites.first() + " and " + sites.second() + " have only clients, so no link joins them."
                    + " Name at least one site that has a node.");
        }
        return Optional.empty();
    }

    /** A client's connection needs both directions, so a one-way fault affects the clients at both ends. */
    List<LinkId> in(World world) {
        return Stream.concat(world.nodeLinks().stream(), world.clientLinks().stream())
                .filter(link -> leadsAcross(link, world)
                        || !(oneWay && link.betweenNodes()) && leadsAcross(link.reversed(), world))
                .toList();
    }

    private boolean leadsAcross(LinkId link, World world) {
        return from.contains(world.region(link.from())) && to.contains(world.region(link.to()));
    }
}
