package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.PacketRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a topology's burst loss, duplication, reordering and MTU, for the report and the console. */
public final class PacketText {
    private PacketText() {
    }

    /** Returns one sentence for each group of links with the same effects. */
    public static List<String> of(WorldRecord topology) {
        Map<String, List<String>> pairs = new LinkedHashMap<>();
        topology.packets().forEach(link -> pairs.computeIfAbsent(effects(link), first -> new ArrayList<>())
                .add(link.from().equals(link.to())
                        ? "within " + link.from()
                        : "between " + link.from() + " and " + link.to()));
        return pairs.entrySet().stream()
                .map(group -> "Links with " + group.getKey() + ": " + String.join("; ", group.getValue()) + ".")
                .toList();
    }

    private static String effects(PacketRecord link) {
        List<String> effects = new ArrayList<>();
        if (link.lossBurst() > 0) {
            effects.add("loss in bursts of " + Numbers.significant(link.lossBurst()) + " packets on average");
        }
        if (link.duplication() > 0) {
            effects.add(Numbers.significant(100 * link.duplication()) + "% duplication");
        }
        if (link.reordering() > 0) {
            effects.add(Numbers.significant(100 * link.reordering()) + "% reordering");
        }
        if (link.mtu() > 0) {
            effects.add("an MTU of " + link.mtu() + " bytes (" + (link.icmp() ? "with" : "without") + " ICMP errors)");
        }
        return Words.list(effects);
    }
}
