package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.SiteRtts;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.text.PacketText;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.List;

/** Lists the pairs of sites whose links lose packets, or have other effects on them. */
final class PacketLossTable {
    private PacketLossTable() {
    }

    /** Adds nothing if the topology has no such links. */
    static void addTo(Section section, WorldRecord topology) {
        SiteRtts links = new SiteRtts(topology);
        List<String> sites = links.sites();
        Table table = new Table("From", "To", "Outbound", "Return", "Round trip, as ping reports it");
        for (int i = 0; i < sites.size(); i++) {
            for (String to : sites.subList(i, sites.size())) {
                double there = links.loss(sites.get(i), to);
                double back = links.loss(to, sites.get(i));
                if (there + back > 0) {
                    table.row(sites.get(i), to, percent(there), percent(back), percent(there + back - there * back));
                }
            }
        }
        if (!table.rows().isEmpty()) {
            section.heading("Packet loss in " + topology.name()).table("Packet loss in " + topology.name(), table)
                    .note("A lost packet stalls its TCP connection until it is retransmitted.");
        }
        PacketText.of(topology).forEach(section::text);
    }

    private static Table.Cell percent(double share) {
        return Table.Cell.of(Numbers.significant(100 * share) + "%", share);
    }
}
