package dev.longhaul.chaos.input;

import dev.longhaul.regions.CloudSites;
import dev.longhaul.results.page.document.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lists the sites that {@code -Dsites} accepts. */
public final class SiteHelp {
    private SiteHelp() {
    }

    /** The regions of each cloud, and the pairs that have no RTT. */
    public static String text() {
        List<String> lines = new ArrayList<>(List.of(
                "Write a site as CLOUD:REGION, as in --sites aws:eu-central-1,gcp:europe-west4,azure:northeurope."));
        CloudSites.byCloud().forEach((cloud, sites) -> {
            lines.addAll(List.of("", cloud + " (" + sites.size() + " regions)"));
            lines.add(TerminalText.paragraph(sites.stream()
                    .map(site -> site.substring(cloud.length() + 1) + (CloudSites.reachesOtherClouds(site) ? "" : "*"))
                    .collect(Collectors.joining(" ", "  ", ""))));
        });
        lines.addAll(List.of("", "* has RTTs only to the other regions of its own cloud.",
                "Longhaul has no RTT data between any two of these sites:",
                "  the regions in mainland China, tencent:ap-singapore and gcp:europe-west2."));
        return String.join(System.lineSeparator(), lines);
    }
}
