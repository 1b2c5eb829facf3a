package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Cell;
import java.util.Optional;

/** The system of a run that is proposed as the remedy for another, and how the two compare under the same steps. */
public record Remedy(String text, String system, Sample without, Sample with) {

    /** Returns nothing for the remedy itself, or if the run names none. */
    public static Optional<Remedy> of(Facts facts, Cell cell) {
        String[] setting = facts.header().of(cell).settings().getOrDefault("remedy", "").split(": ", 2);
        String name = setting[0].replaceFirst(".*/", "").replaceFirst("(?i)\\.ya?ml$", "");
        if (setting.length < 2 || cell.system().equals(name) || downtime(facts, cell).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Remedy(setting[1], name, downtime(facts, cell),
                facts.cells(cell.world()).stream().map(CellResult::cell)
                        .filter(other -> other.system().equals(name)).map(other -> downtime(facts, other))
                        .reduce(Sample.EMPTY, Sample::plus)));
    }

    private static Sample downtime(Facts facts, Cell cell) {
        return facts.figures(cell).procedures().stream().filter(one -> one.trial().valid())
                .map(one -> one.downtime(
                        one.downtime(false).isEmpty() || one.downtime(true).longest() > one.downtime(false).longest()))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    /** Failovers vary by a factor of two, so a smaller gain in a few trials shows nothing. */
    public String outcome() {
        if (with.isEmpty() || without.longest() == 0) {
            return with.isEmpty() ? "the remedy was not measured" : "the remedy was not needed";
        }
        if (with.censoredCount() == 0 && 2 * with.longest() <= without.longest()) {
            return "the remedy helped";
        }
        return 10 * with.longest() >= 9 * without.longest()
                ? "the remedy did not help"
                : "the remedy’s benefit is unclear";
    }

    /** Returns the remedy and its result as sentences. */
    public String report() {
        return text + " " + Words.sentence(outcome()) + (with.isEmpty()
                ? "."
                : ": the longest write downtime was "
                        + ProbeText.downtime(with) + " with it (" + system + ", n = " + with.n() + "), and "
                        + ProbeText.downtime(without) + " without it (n = " + without.n() + ").");
    }
}
