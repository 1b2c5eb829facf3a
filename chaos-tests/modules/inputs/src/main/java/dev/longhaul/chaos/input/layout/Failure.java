package dev.longhaul.chaos.input.layout;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Optional;

/**
 * The loss of a site, or of the link between two sites.
 *
 * @param sites the lost site, or both ends of the lost link; empty if nothing fails
 */
public record Failure(List<String> sites) {
    public static final Failure NONE = new Failure(List.of());

    public static Failure site(String site) {
        return new Failure(List.of(site));
    }

    public static Failure link(String one, String other) {
        return new Failure(List.of(one, other));
    }

    public boolean isLink() {
        return sites.size() == 2;
    }

    /** Whether messages still pass directly between two sites, or within one. */
    public boolean connects(String one, String other) {
        return isLink()
                ? one.equals(other) || !sites.contains(one) || !sites.contains(other)
                : !sites.contains(one) && !sites.contains(other);
    }

    /** Returns the fault to inject. The loss of a site without nodes needs none. */
    public Optional<Fault> fault(World world) {
        return isLink()
                ? Optional.of(new Fault.CutOff(Target.between(sites.get(0), sites.get(1))))
                : sites.stream().filter(world.nodes()::contains).findFirst()
                        .map(site -> new Fault.RegionLoss(new Target.Region(site)));
    }
}
