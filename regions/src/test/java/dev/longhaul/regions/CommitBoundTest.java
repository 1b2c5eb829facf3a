package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The commit bounds against figures derived from the same matrices by other code. */
class CommitBoundTest {

    @Test
    void theMajoritysRoundTripAgreesWithEachDerivedFigure() throws IOException {
        int checked = 0;
        for (Map<String, Double> members : targets().values()) {
            for (Map.Entry<String, Double> target : members.entrySet()) {
                Matrix matrix = matrix(target.getKey());
                long[] followers = members.keySet().stream().filter(member -> !member.equals(target.getKey()))
                        .mapToLong(member -> Math.round(matrix.measured(target.getKey(), member).orElseThrow() * 1e6))
                        .toArray();
                double bound = World.majorityRoundTrip(followers) / 1e6;
                // the figures are rounded to 0.1 ms
                assertEquals(target.getValue(), bound, 0.0501, members.keySet() + " led by " + target.getKey());
                checked++;
            }
        }
        assertTrue(checked >= 45, "only " + checked);
    }

    @Test
    void theWorldsBoundsDifferOnlyByTheAsymmetryOfTheMeasurements() throws IOException {
        Map<String, String> worlds = Map.of("aws-us-3", "aws-us-3", "aws-global-5", "global-5", "azure-eu-3",
                "azure-eu-3");
        for (String profile : worlds.keySet()) {
            World world = World.load(worlds.get(profile));
            Map<String, Double> members = targets().get(profile);
            assertEquals(List.copyOf(world.nodes()), List.copyOf(members.keySet()));
            for (int leader = 0; leader < world.nodes().size(); leader++) {
                double target = members.get(world.nodes().get(leader));
                // the two ends of us-east-1 and us-east-2 differ most: 15.07 and 16.48 ms, the mean is 0.7 ms off each
                assertEquals(target, world.commitBound(leader) / 1e6, 0.76, profile + " led by " + leader);
            }
        }
    }

    private static Matrix matrix(String region) {
        String file = region.contains(" ") ? "azure_p50_2026-07.csv" : "aws_cloudping_p50_1y.csv";
        return MatrixReader
                .read(ProfileFiles.matrix(ProfileFiles.profile("us-eu-ap", Optional.empty()), file).orElseThrow());
    }

    private static Map<String, Map<String, Double>> targets() throws IOException {
        Map<String, Map<String, Double>> targets = new LinkedHashMap<>();
        try (InputStream in = CommitBoundTest.class.getResourceAsStream("commit_latency_targets.csv")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.startsWith("#") && !line.startsWith("profile,")).map(line -> line.split(","))
                    .forEach(cells -> targets.computeIfAbsent(cells[0], any -> new LinkedHashMap<>()).put(cells[2],
                            Double.valueOf(cells[3])));
        }
        return targets;
    }
}
