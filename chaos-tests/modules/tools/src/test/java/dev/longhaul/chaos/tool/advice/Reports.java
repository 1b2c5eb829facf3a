package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.tool.advice.Screening.Effort;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.Document;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Advice from short simulations, and its three views as text. */
final class Reports {
    private static final Effort LITTLE = new Effort(20, 2000);
    private static final int FAILOVERS = 7;

    private Reports() {
    }

    static AdviceReport of(World world, boolean aggressive) {
        return of(Optional.empty(), List.of(world), " --regions r.yaml", aggressive);
    }

    static AdviceReport of(Optional<CurrentSettings> settings, List<World> worlds, String options, boolean aggressive) {
        return new AdviceReport(
                new AdviceRequest(settings, worlds, options, 1, aggressive, List.of(), any -> List.of()),
                new TopologyAdvice.Effort(world -> new Screening(world, 1, LITTLE, LITTLE), FAILOVERS));
    }

    /** Checks that the console fits one screen, and returns it as one line. */
    static String console(AdviceReport report) {
        assertThat(report.console()).hasSizeLessThan(25);
        return String.join(" ", report.console()).replaceAll("[\\s\\h]+", " ");
    }

    static String text(Document page) {
        return page.html().replaceAll("(?s)<style.*?</style>|<script.*?</script>|<[^>]*>", " ").replace("&#39;", "'")
                .replace("&quot;", "\"").replace("&lt;=", "<=").replaceAll("[\\s\\h]+", " ");
    }

    static JsonNode json(AdviceReport report) {
        try {
            return new ObjectMapper().readTree(report.json());
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }
}
