package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The links of a trial: how long they take, and when they carry nothing. */
final class Ways {
    private static final Pattern LINK = Pattern.compile("n(\\d+)-n(\\d+)");

    /** A directed link that carries nothing from {@code begin} to {@code end}. */
    record Cut(int from, int to, long begin, long end) {}

    final List<Cut> cuts = new ArrayList<>();
    private final WorldRecord world;
    private final List<DelayChange> changes;

    /**
     * @param changes of the trial's cluster
     * @param faults of the trial
     * @param end when the trial ended: so long lasts what was not healed
     */
    Ways(WorldRecord world, List<DelayChange> changes, List<FaultRecord> faults, long end) {
        this.world = world;
        this.changes = changes.stream().sorted(Comparator.comparingLong(DelayChange::t)).toList();
        faults.forEach(fault -> cut(fault, ends(fault, end)));
        held(end);
    }

    static long ends(FaultRecord fault, long end) {
        return fault.healBegun() > 0 ? fault.healBegun() : fault.healed() > 0 ? fault.healed() : end;
    }

    /** By the links that the harness named as it cut them; where it named none, by what such a fault does. */
    private void cut(FaultRecord fault, long end) {
        int named = fault.proof().indexOf("cut [");
        if (named >= 0) {
            Matcher link = LINK.matcher(fault.proof().substring(named, fault.proof().indexOf(']', named)));
            while (link.find()) {
                cuts.add(new Cut(Integer.parseInt(link.group(1)), Integer.parseInt(link.group(2)), fault.inEffect(),
                        end));
            }
            return;
        }
        FaultNature nature = fault.nature();
        boolean all = nature.links() == FaultNature.Links.HELD;
        for (int hit : fault.nodes()) {
            for (int other = 0; other < world.nodes().size(); other++) {
                if (!fault.nodes().contains(other)) {
                    add(all || nature.links() == FaultNature.Links.HELD_OUT, hit, other, fault.inEffect(), end);
                    add(all || nature.links() == FaultNature.Links.HELD_IN, other, hit, fault.inEffect(), end);
                }
            }
        }
        if (nature == FaultNature.BRIDGE && fault.nodes().size() == 2) {
            add(true, fault.nodes().get(0), fault.nodes().get(1), fault.inEffect(), end);
            add(true, fault.nodes().get(1), fault.nodes().get(0), fault.inEffect(), end);
        }
    }

    private void add(boolean is, int from, int to, long begin, long end) {
        if (is) {
            cuts.add(new Cut(from, to, begin, end));
        }
    }

    private void held(long end) {
        for (int i = 0; i < changes.size(); i++) {
            DelayChange held = changes.get(i);
            if (held.cause().equals("held") || held.cause().equals("refused")) {
                long until = changes.subList(i + 1, changes.size()).stream()
                        .filter(c -> c.from() == held.from() && c.to() == held.to()).mapToLong(DelayChange::t)
                        .findFirst().orElse(end);
                cuts.add(new Cut(held.from(), held.to(), held.t(), until));
            }
        }
    }

    /** Whether a link carries bytes all the time. */
    boolean open(int from, int to, long begin, long end) {
        return cuts.stream().noneMatch(cut -> cut.from == from && cut.to == to && cut.begin <= end && begin < cut.end);
    }

    /** One way between two nodes at {@code t}, ns, without jitter. */
    long delay(int from, int to, long t) {
        long delay = world.links().stream().filter(link -> link.from() == from && link.to() == to)
                .mapToLong(LinkRecord::delay).findFirst().orElse(0);
        for (DelayChange change : changes) {
            if (change.t() > t) {
                break;
            }
            if (change.from() == from && change.to() == to) {
                delay = change.delay();
            }
        }
        return delay;
    }

    long roundTrip(int a, int b, long t) {
        return delay(a, b, t) + delay(b, a, t);
    }

    /** From a client's region to a node, ns. */
    long there(String client, int node) {
        return client(client, node, true);
    }

    /** From a node to a client's region, ns. */
    long back(String client, int node) {
        return client(client, node, false);
    }

    private long client(String client, int node, boolean there) {
        return world.clientLinks().stream().filter(link -> link.client().equals(client) && link.node() == node)
                .mapToLong(there ? ClientLinkRecord::there : ClientLinkRecord::back).findFirst().orElse(0);
    }
}
