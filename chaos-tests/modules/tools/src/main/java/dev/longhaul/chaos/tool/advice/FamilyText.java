package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Screening.Checked;
import dev.longhaul.chaos.tool.advice.Screening.Result;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Prediction;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The details of the advice for one product family. */
final class FamilyText {
    /** The number of kills with which a user might check the advice. */
    private static final int TRIED = 10;

    private final FamilyAdvice advice;
    private final ProductFamily family;

    /** One setting in the table. */
    record Row(String name, String setting, Result result, boolean recommended) {
        Sample timeToLeader() {
            return result.figures().timeToLeader();
        }

        /** Returns an empty text if there were too few failovers for a p99. */
        String p99() {
            return timeToLeader().p99().map(q -> "p99 " + (q.beyond() ? "over " : "") + Numbers.duration(q.value()))
                    .orElse("");
        }

        String elections() {
            Rate rate = result.figures().elections();
            return rate.events() == 0 ? Words.rate(rate) : Numbers.significant(rate.perDay()) + " per day";
        }

        Status status() {
            return result.passes() ? Status.PASS : Status.FAIL;
        }
    }

    FamilyText(FamilyAdvice advice) {
        this.advice = advice;
        this.family = advice.family();
    }

    String heading() {
        return family.name();
    }

    /** The user's setting, the default, the vendor's setting and the recommended one, where they differ. */
    List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        advice.own().ifPresent(own -> {
            boolean isDefault = own.choice().equals(family.defaultChoice());
            String name = advice.ownName().equals(FamilyAdvice.YOURS) ? "Yours" : Words.sentence(advice.ownName());
            add(rows, name + (isDefault ? " (default)" : ""), own);
        });
        add(rows, "Default", advice.byDefault());
        add(rows, "Vendor", advice.vendor());
        advice.recommended().ifPresent(result -> add(rows, "Recommended", result));
        return rows;
    }

    private void add(List<Row> rows, String name, Result result) {
        if (rows.stream().noneMatch(row -> row.result().choice().equals(result.choice()))) {
            rows.add(new Row(name, family.label(result.choice()), result,
                    advice.recommended().filter(result::equals).isPresent()));
        }
    }

    /** The vendor's rule, and the reason for each failed row. */
    List<String> findings() {
        List<String> findings = new ArrayList<>(List.of(family.rule(advice.rtt())));
        advice.own().filter(own -> !own.choice().equals(family.defaultChoice()))
                .flatMap(own -> family.departure(own.choice(), advice.rtt()))
                .ifPresent(text -> findings.add(text.replaceFirst("^This", "Your")));
        rows().forEach(row -> failure(row.result()).ifPresent(findings::add));
        return findings;
    }

    private Optional<String> failure(Result result) {
        return result.failure().map(why -> Words.sentence(advice.name(result.choice())) + " fails. " + why);
    }

    /** Problems that no setting solves. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        advice.withoutLoss().ifPresent(result -> warnings.add("The problem is packet loss, not the setting: without "
                + "the loss, " + advice.name(result.choice()) + " passes, with a median time to leader of "
                + median(result) + ". Fix the links first."));
        if (isRaised()) {
            warnings.add("Fix the disturbances first. A longer timeout avoids their elections, but slows every "
                    + "failover, and a quick failover can restore writes before an outage ends.");
        }
        warnings.addAll(new OutlookText(advice).warnings());
        return warnings;
    }

    Optional<String> vendorLimit() {
        return Optional.of(family.exceededLimits(advice.rtt())).filter(limits -> !limits.isEmpty())
                .map(limits -> "The RTT is " + Numbers.duration(advice.rtt()) + ". " + String.join(" ", limits));
    }

    /** Whether disturbances rule out the current setting, and no failure rates say what a longer timeout costs. */
    private boolean isRaised() {
        return !advice.byDowntime() && advice.recommended().filter(result -> advice.outlook(advice.current())
                .electionsPerDay() > advice.outlook(result).electionsPerDay() + FamilyAdvice.MOST_PER_DAY).isPresent();
    }

    /** For how long the recommendation holds; empty if it is for good. */
    String until() {
        return advice.withoutLoss().isPresent()
                ? " until the links are fixed"
                : isRaised() ? " until the disturbances are fixed" : "";
    }

    /** What the recommended setting risks, and what to expect of it. */
    List<String> consequences() {
        List<String> texts = new ArrayList<>();
        advice.recommended().ifPresent(result -> {
            new OutlookText(advice).shorter().filter(any -> !advice.keeps()).ifPresent(texts::add);
            texts.addAll(new OutlookText(advice).details());
            comparison(result).ifPresent(texts::add);
            stalls(result.choice()).ifPresent(texts::add);
            texts.add(expectation(result.figures()));
        });
        return texts;
    }

    List<String> sources() {
        return family.sources();
    }

    private Optional<String> comparison(Result result) {
        Result vendor = advice.vendor();
        Optional<String> departure = family.departure(result.choice(), advice.rtt());
        if (result.equals(vendor) || advice.shorter().isPresent()) {
            return departure;
        }
        return Optional.of(departure.map(text -> text + " ").orElse("") + "With " + advice.name(vendor.choice())
                + ", the median time to leader would be " + median(vendor) + " instead of " + median(result)
                + (vendor.passes() ? "." : ", but that setting fails a check."));
    }

    private Optional<String> stalls(Choice choice) {
        long timeout = family.electionTimeout(choice);
        long safe = Math.max(family.electionTimeout(family.defaultChoice()),
                family.electionTimeout(advice.current().choice()));
        return timeout >= safe
                ? Optional.empty()
                : Optional.of("The recommended election timeout is short (" + Numbers.duration(timeout)
                        + " instead of " + Numbers.duration(safe) + "), so a shorter disk or CPU stall is enough "
                        + "to trigger an election. Disk stalls are not simulated, so check that your slowest fsync is "
                        + "well below this timeout.");
    }

    private static String expectation(Checked figures) {
        Interval median = Prediction.median(figures.timeToLeader(), TRIED);
        return "If you kill your cluster's leader " + TRIED + " times, expect a median time to leader of "
                + Numbers.duration(median.low()) + " to " + Numbers.duration(median.high())
                + " (95% prediction interval).";
    }

    private static String median(Result result) {
        return Words.middle(result.figures().timeToLeader());
    }
}
