package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.BackOff;
import dev.longhaul.results.figure.SysctlEffect;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What a run shows about kernel settings: which setting shortens a recovery or a failover, or which one to try. */
public final class KernelAdvice {
    private static final String RETRIES = "tcp_retries2";
    private static final String SUGGESTED = RETRIES + "=5";
    /** Three trials of each setting can just prove a difference. The fourth allows for one that is discarded. */
    private static final int ENOUGH_TRIALS = 4;

    private final Facts facts;
    private final RunHeader run;
    private final List<Cell> cells;
    private final List<SysctlEffect> effects = new ArrayList<>();

    /** A question that the run leaves open, and the command that answers it. */
    public record Hint(Prose text, Optional<String> command) {}

    public KernelAdvice(Facts facts) {
        this.facts = facts;
        run = facts.header();
        cells = facts.analysis.cells().stream().map(CellResult::cell).toList();
        cells.forEach(fast -> rivals(fast)
                .forEach(slow -> effects.addAll(SysctlEffect.of(facts.figures(fast), facts.figures(slow)))));
    }

    private Stream<Cell> rivals(Cell cell) {
        return cells.stream().filter(other -> run.differOnlyInSysctls(cell, other));
    }

    /** Returns a paragraph for each effect that the trials prove. Most runs have none. */
    public List<Prose> findings() {
        return effects.stream().filter(SysctlEffect::proven).map(this::finding).toList();
    }

    /** Returns the effects that need more trials, and then the setting that is worth a comparison. */
    public List<Hint> hints() {
        return Stream.concat(effects.stream().filter(effect -> !effect.proven()).map(this::hint), suggestion().stream())
                .toList();
    }

    /** Adds the {@link #hints} to a page. */
    void addHints(Section section) {
        for (Hint hint : hints()) {
            section.text(hint.text);
            hint.command.ifPresent(section::code);
        }
    }

    /** Returns the first proven finding in one line. */
    Optional<String> title() {
        return effects.stream().filter(SysctlEffect::proven).findFirst()
                .map(effect -> settings(effect.fast(), effect.slow()) + " shortens the " + figure(effect) + " from "
                        + Words.middle(effect.times().slow()) + " to " + Words.middle(effect.times().fast())
                        + " after a " + fault(effect));
    }

    private Prose finding(SysctlEffect effect) {
        String claim = (effect.proven() ? "" : "Not enough trials to tell whether ")
                + settings(effect.fast(), effect.slow()) + " shortens the " + figure(effect);
        String name = RecoveryText.configuration(facts, effect.slow());
        String slow = settings(effect.slow(), effect.fast());
        return new Prose().strong((effect.stage().isPresent() ? RecoveryText.marked(claim, run) : claim) + ".")
                .text(" After a " + fault(effect) + ", the median is " + median(effect.times().fast()) + ", against "
                        + median(effect.times().slow()) + " for " + name
                        + (name.contains(slow) ? "" : " with " + slow) + ".");
    }

    private Hint hint(SysctlEffect effect) {
        return effect.stage().isPresent()
                ? new Hint(finding(effect).text(" To find out, run:"),
                        Optional.of(repeat(effect.fast(), effect.length())))
                : new Hint(finding(effect).text(" Add trials with -Dadd."), Optional.empty());
    }

    /** Returns "29 s (n = 3; range 28 s to 31 s)". */
    private static String median(Sample times) {
        long least = LongStream.concat(times.observed(), times.censored()).min().orElseThrow();
        String shortest = (times.observed().anyMatch(time -> time == least) ? "" : "over ") + Numbers.duration(least);
        return Words.middle(times) + " (n = " + Words.n(times)
                + (times.n() == 1 ? "" : "; range " + shortest + " to " + Words.longest(times)) + ")";
    }

    /** Returns a configuration's command, changed to run only recovery trials, and enough to rule out chance. */
    private String repeat(Cell cell, long length) {
        return CommandText.shown(run.of(cell).command())
                .replaceAll(" -D(seed|add|budget|suites|partitions|trials)=.*?(?= -D|$)", "")
                + " -Dsuites=Recovery -Dpartitions="
                + BigDecimal.valueOf(length, 9).stripTrailingZeros().toPlainString()
                + "s -Dtrials=" + ENOUGH_TRIALS;
    }

    private static String figure(SysctlEffect effect) {
        return effect.stage().map(stage -> RecoveryText.name(stage).toLowerCase(Locale.ROOT)).orElse("write downtime");
    }

    private String fault(SysctlEffect effect) {
        return effect.stage().isPresent()
                ? RecoveryText.partition(effect.length())
                : Words.kind(effect.fault(), run.leaderless(effect.fast()));
    }

    /** Returns a configuration's values of the settings in which it differs from another one. */
    private String settings(Cell cell, Cell other) {
        Map<String, String> own = sysctls(cell);
        Map<String, String> others = sysctls(other);
        return Words.list(Stream.concat(own.keySet().stream(), others.keySet().stream()).distinct().sorted()
                .filter(key -> !Objects.equals(own.get(key), others.get(key)))
                .map(key -> value(cell, key).map(value -> key + "=" + value).orElse("the default " + key)).toList());
    }

    private Map<String, String> sysctls(Cell cell) {
        return run.system(cell).map(SystemRecord::sysctls).orElse(Map.of());
    }

    private Optional<String> value(Cell cell, String key) {
        return run.system(cell).map(system -> system.sysctls().getOrDefault(key, system.kernel().get(key)));
    }

    private Optional<Hint> suggestion() {
        List<Cell> slow = cells.stream()
                .filter(cell -> run.of(cell).backendDescription().packets() && !cell.yardstick()
                        && rivals(cell).findAny().isEmpty()
                        && !sysctls(cell).containsKey(RETRIES) && BackOff.fits(facts.figures(cell).recoveries()))
                .toList();
        String names = Words.list(slow.stream().map(cell -> RecoveryText.configuration(facts, cell)).toList());
        Prose text = new Prose().strong("Suggestion, not tested:").text(" TCP back-off may explain the slow recovery "
                + "of " + names + ". To test whether " + SUGGESTED + " shortens it, run:");
        return slow.stream().findFirst().flatMap(cell -> facts.figures(cell).recovery(Stage.REDUNDANCY))
                .map(worst -> repeat(slow.get(0), worst.length()).replaceAll(" -Dsysctls=\\S*", ""))
                .map(command -> new Hint(text, Optional.of(command + " -Dsysctls=default," + SUGGESTED)));
    }
}
