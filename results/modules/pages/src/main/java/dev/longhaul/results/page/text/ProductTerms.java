package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.RoundTrips;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.SystemTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a configuration as its vendor would, for a reader who does not know Longhaul's names. */
public record ProductTerms(Facts facts, Cell cell) {
    private static final List<String> NUMBERS = List.of("one", "two", "three", "four", "five");
    /** Closer sites may be the zones of one region. */
    private static final long REGION_RTT = 5_000_000;

    /** Returns the settings that a title may quote, so that a page can show them as code. */
    public static List<String> syntax(Facts facts) {
        return facts.analysis.cells().stream().flatMap(one -> new ProductTerms(facts, one.cell()).syntax().stream())
                .toList();
    }

    private Optional<String> syntax() {
        return hasDefaultTimeouts() ? Optional.empty() : settings();
    }

    /** Returns the product's own settings for the configuration's timeouts. Older runs lack those of the defaults. */
    public Optional<String> settings() {
        return facts.header().system(cell).map(system -> system.settings().get(cell.timeouts().label()))
                .map(text -> text.strip().replaceAll("\\s+", " ")).filter(text -> !text.isEmpty());
    }

    public boolean hasDefaultTimeouts() {
        return facts.header().system(cell).map(SystemRecord::shipped).filter(cell.timeouts()::equals).isPresent();
    }

    /** Returns "OpenBao on Raft in three regions, with performance_multiplier = 1". */
    public String deployment() {
        return place().isEmpty() ? product() : withSettings(layout());
    }

    /** Returns the same without the settings. */
    String layout() {
        String product = product();
        return place().map(place -> product.matches(".*\\b(region|site|zone)s?\\b.*")
                ? product.replace(" in all regions", place)
                : product.replaceFirst("(?=, )|$", place)).orElse(product);
    }

    /** Returns the same without a place, for advice that holds in several topologies. */
    public String anywhere() {
        return withSettings(product());
    }

    private String product() {
        // Stored runs are pooled by their titles, so the titles that leave out Raft cannot change.
        return facts.header().system(cell).map(SystemRecord::title)
                .filter(title -> !title.isBlank() && !cell.yardstick())
                .map(title -> title.replaceFirst("^One OpenBao cluster \\w+ all regions, with [\\w' ]*time[\\w ]*",
                        "OpenBao on Raft in all regions").replaceFirst("^(\\S+), an? [^,]*", "$1"))
                .orElseGet(() -> new ChoiceNames(facts.header()).system(cell));
    }

    private Optional<String> place() {
        if (facts.header().existingCluster(cell)) {
            return Optional.empty();
        }
        return facts.world(cell.world()).map(this::place);
    }

    private String place(RunHeader.WorldRecord topology) {
        int sites = (int) ServiceInstance.of(facts.header(), topology, cell).stream().map(ServiceInstance::region)
                .distinct().count();
        Sample rtts = RoundTrips.betweenNodes(topology);
        String number = sites <= NUMBERS.size() ? NUMBERS.get(sites - 1) : Integer.toString(sites);
        // A study speaks of sites, however far apart they are.
        boolean regions = (rtts.isEmpty() || rtts.longest() >= REGION_RTT)
                && facts.header().settings().getOrDefault("study", "").isEmpty();
        return (regions ? " in %s region" : " at %s site").formatted(number)
                + (sites == 1 ? "" : "s");
    }

    private String withSettings(String product) {
        List<String> settings = new ArrayList<>();
        syntax().or(this::timeouts).ifPresent(settings::add);
        facts.header().system(cell).ifPresent(
                system -> system.sysctls().forEach((name, value) -> settings.add(name + "=" + value)));
        settings.removeIf(product::contains);
        if (settings.isEmpty()) {
            return product;
        }
        // After a list of features, the settings would read as part of its last item.
        return product.matches(".*, with .* and .*")
                ? product + " (" + Words.list(settings) + ")"
                : product + (product.contains(", with ") ? " and " : ", with ") + Words.list(settings);
    }

    /** Default timeouts are worth a mention only beside the same product with others. */
    private Optional<String> timeouts() {
        if (facts.header().leaderless(cell) || facts.header().has(cell, SystemTrait.OWN_TIMEOUTS)) {
            return Optional.empty();
        }
        return !hasDefaultTimeouts()
                ? Optional.of(cell.timeouts().text() + " election timeouts")
                : facts.analysis.cells().stream().map(CellResult::cell)
                        .filter(other -> !other.timeouts().equals(cell.timeouts()) && isSameProduct(other)).findAny()
                        .map(any -> "default timeouts");
    }

    /** Returns whether another configuration differs at most in its settings and its topology. */
    public boolean isSameProduct(Cell other) {
        return new ProductTerms(facts, other).product().equals(product());
    }
}
