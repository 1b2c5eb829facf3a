package dev.longhaul.chaos.junit;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.Assertions;

/**
 * Assertions on the windows of 100 ms in which a write of a region's clients was acknowledged, of all windows in which clients worked. One in which
 * no write was due counts as one without: take a workload that writes ten times a second or more.
 */
public final class AvailabilityAssert extends AbstractAssert<AvailabilityAssert, Proportion> {
    private final String region;
    private final Sample outages;
    private final Path directory;

    AvailabilityAssert(String region, Proportion windows, Sample outages, Path directory) {
        super(windows, AvailabilityAssert.class);
        this.region = region;
        this.outages = outages;
        this.directory = directory;
    }

    /** Share of the windows with an acknowledged write, 0 to 1. */
    public AbstractDoubleAssert<?> share() {
        worked();
        return Assertions.assertThat(actual.share()).as("%s", "write availability from " + region
                + ": a write was acknowledged in " + actual.hits() + " of n = " + actual.n()
                + " windows of 100 ms; run directory: " + directory);
    }

    /** The longest outage, from one acknowledged write to the next, as long as it was observed; zero if there was none. */
    public TimeAssert longestOutage() {
        worked();
        long longest = LongStream.concat(outages.observed(), outages.censored()).max().orElse(0);
        return new TimeAssert(Duration.ofNanos(longest), "longest write gap from " + region + ": "
                + Numbers.duration(longest) + " (n = " + outages.n() + " gaps in " + actual.n()
                + " windows of 100 ms); run directory: " + directory);
    }

    private void worked() {
        if (actual.n() == 0) {
            failWithMessage("%s", "Cannot measure availability from " + region + ": no client in that region wrote for"
                    + " at least 100 ms. Start a workload with Loads.start(...) and let it run. Run directory: "
                    + directory);
        }
    }
}
