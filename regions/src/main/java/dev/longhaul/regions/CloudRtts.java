package dev.longhaul.regions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;

/** One built-in RTT matrix, with its regions named as sites: {@code CLOUD:REGION}. */
final class CloudRtts {
    /** The only matrix that has pairs between clouds. */
    static final CloudRtts MULTICLOUD = new CloudRtts("multicloud_rtt_2022-11.csv", "RTT (2022)",
            "from cloud-barista/cb-tumblebug, published in November 2022. The source states neither the day nor the"
                    + " statistic, and routes may have changed since.",
            region -> region.replaceFirst("-", ":"));

    /** Every matrix, the newest first. Azure's ID of a region is its display name in lower case, without spaces. */
    static final List<CloudRtts> ALL = List.of(
            new CloudRtts("azure_p50_2026-07.csv", "RTT (Azure to Azure)",
                    "median of the 30 days to 2026-07-30, from Microsoft Learn.",
                    region -> "azure:" + region.replace(" ", "").toLowerCase(Locale.ROOT)),
            new CloudRtts("aws_cloudping_p50_1y.csv", "RTT (AWS to AWS)",
                    "median TCP connect time of the year to July 2025, from cloudping.co.",
                    region -> "aws:" + region),
            MULTICLOUD);

    private final String file;
    private final String label;
    private final String origin;
    private final Matrix matrix;
    /** Site name to the matrix's name for that region. */
    private final Map<String, String> regions = new LinkedHashMap<>();

    private CloudRtts(String file, String label, String origin, UnaryOperator<String> siteOfRegion) {
        this.file = file;
        this.label = label;
        this.origin = origin;
        this.matrix = MatrixReader.read(ProfileFiles.builtInMatrix(file));
        matrix.regions().forEach(region -> regions.put(siteOfRegion.apply(region), region));
    }

    /** The newest matrix that has an RTT between two sites. */
    static Optional<CloudRtts> newest(String a, String b) {
        return ALL.stream().filter(rtts -> rtts.has(a) && rtts.has(b) && rtts.roundTrip(a, b).isPresent()).findFirst();
    }

    List<String> sites() {
        return List.copyOf(regions.keySet());
    }

    boolean has(String site) {
        return regions.containsKey(site);
    }

    /** The RTT in milliseconds: the mean of both directions, where both were measured. */
    OptionalDouble roundTrip(String a, String b) {
        return matrix.roundTrip(regions.get(a), regions.get(b));
    }

    /** The RTT in milliseconds that was measured at {@code from}. */
    OptionalDouble measured(String from, String to) {
        return matrix.measured(regions.get(from), regions.get(to));
    }

    /** The key in {@link World#sources()}. */
    String label() {
        return label;
    }

    /** The file, who measured and when. */
    String source() {
        return file + ": " + origin;
    }
}
