package dev.longhaul.chaos.cluster.aim;

import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.regions.LinkId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** What all faults together do to each link: one may act on links that another acts on already. */
public final class Strains {
    private final Map<LinkId, Map<Object, Strain>> byLink = new HashMap<>();

    /** How a link is strained now, and how it was. */
    public record Changed(Strain before, Strain now) {
        private static final Map<Strain.Flow, String> CAUSES = Map.of(Strain.Flow.PASSES, "released",
                Strain.Flow.HELD, "held", Strain.Flow.REFUSED, "refused");

        /** How {@code links.ndjson} calls the change. */
        public String cause() {
            return before.flow() == now.flow() ? "fault" : CAUSES.get(now.flow());
        }
    }

    /**
     * From now on a fault does this to these links.
     *
     * @param fault tells faults apart
     * @return the links for which that changes anything
     */
    public Map<LinkId, Changed> put(Object fault, Map<LinkId, Strain> strains) {
        Map<LinkId, Changed> changed = new LinkedHashMap<>();
        strains.forEach((link, strain) -> {
            Strain before = of(link);
            Map<Object, Strain> all = byLink.computeIfAbsent(link, fresh -> new LinkedHashMap<>());
            if (strain.equals(Strain.NONE)) {
                all.remove(fault);
            } else {
                all.put(fault, strain);
            }
            Strain now = of(link);
            if (!now.equals(before)) {
                changed.put(link, new Changed(before, now));
            }
        });
        return changed;
    }

    /** A fault does nothing any more. */
    public Map<LinkId, Changed> remove(Object fault) {
        Map<LinkId, Strain> none = new TreeMap<>();
        byLink.forEach((link, all) -> {
            if (all.containsKey(fault)) {
                none.put(link, Strain.NONE);
            }
        });
        return put(fault, none);
    }

    /** All that a link bears. */
    public Strain of(LinkId link) {
        Strain all = Strain.NONE;
        for (Strain one : byLink.getOrDefault(link, Map.of()).values()) {
            all = all.and(one);
        }
        return all;
    }
}
