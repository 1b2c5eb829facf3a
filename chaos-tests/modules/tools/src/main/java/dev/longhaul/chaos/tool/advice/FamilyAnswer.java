package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.tuning.PreVote;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.tool.advice.Outlooks.Outlook;
import dev.longhaul.chaos.tool.advice.Screening.Result;
import dev.longhaul.chaos.tool.advice.SettingFigures.Bound;
import dev.longhaul.chaos.tool.advice.SettingFigures.Figure;
import dev.longhaul.chaos.tool.advice.SettingFigures.Kind;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the simulations of one product family into an answer, with its reason and its price. */
final class FamilyAnswer {
    private final FamilyAdvice advice;
    private final ProductFamily family;
    private final Optional<CurrentSettings> settings;
    private final OutlookText outlooks;
    private final SettingFigures current;
    private final Optional<SettingFigures> recommended;
    private final List<Statement> details = new ArrayList<>();

    private FamilyAnswer(FamilyAdvice advice, Optional<CurrentSettings> settings) {
        this.advice = advice;
        this.settings = settings;
        family = advice.family();
        outlooks = new OutlookText(advice);
        current = figures(advice.current());
        recommended = advice.recommended().map(this::figures);
    }

    static Recommendation of(FamilyAdvice advice, Optional<CurrentSettings> settings) {
        return new FamilyAnswer(advice, settings).recommendation();
    }

    private Recommendation recommendation() {
        boolean stays = advice.keeps() && settings.filter(CurrentSettings::breaksRules).isEmpty();
        List<String> changes = advice.recommended().filter(any -> !stays).map(Result::choice)
                .map(choice -> settings.map(own -> own.changes(values(choice))).orElseGet(() -> family.changes(choice)))
                .orElse(List.of());
        addCount();
        addReason();
        addPrice();
        outlooks.limits().forEach(text -> details.add(Statement.of(Part.CAVEAT, text).weighing(Weight.HIGH)));
        FamilyText text = new FamilyText(advice);
        text.warnings().forEach(warning -> details.add(Statement.of(Part.CAVEAT, warning).weighing(Weight.HIGH)));
        text.vendorLimit().ifPresent(limit -> details.add(Statement.of(Part.CAVEAT, limit).weighing(Weight.LOW)));
        outlooks.assumedSaving().ifPresent(saving -> details.add(Statement.of(Part.REASON, saving)));
        outlooks.nextStep().filter(any -> !advice.hasUnknownCause())
                .ifPresent(step -> details.add(Statement.of(Part.NEXT, step).weighing(Weight.HIGH)));
        return new Recommendation(family.name(), answer(changes.isEmpty(), text.until()), current, recommended, changes,
                advice.shorter().filter(Result::passes).map(result -> values(result.choice())), details);
    }

    private String answer(boolean stays, String until) {
        if (advice.recommended().isEmpty()) {
            return "no setting passes the checks in this topology";
        }
        String name = advice.name(advice.recommended().get().choice());
        boolean assumed = settings.filter(own -> !own.assumed().isEmpty()).isPresent();
        if (stays) {
            return assumed ? name + " needs no change" : "keep " + name + until;
        }
        return (preVote().filter(PreVote::isOff).isPresent() && advice.hasUnknownCause()
                ? "if the elections continue with pre-vote, use "
                : "use ") + name + until + (assumed && isLonger() ? ", unless yours is already longer" : "");
    }

    private Optional<PreVote> preVote() {
        return settings.flatMap(CurrentSettings::preVote);
    }

    private boolean isLonger() {
        return recommended.orElse(current).timeout() > current.timeout();
    }

    private void addCount() {
        advice.observed().ifPresent(count -> {
            Choice counted = count.choice(family);
            details.add(Statement.of(Part.REASON, count.text(family.shortLabel(counted))
                    + (Math.min(current.timeout(), recommended.orElse(current).timeout()) < family
                            .electionTimeout(counted) ? " " + count.lowerBound() : "")));
            if (advice.hasUnknownCause() && preVote().filter(PreVote::isOff).isEmpty()) {
                boolean longer = recommended.orElse(current).timeout() > family.electionTimeout(counted);
                details.add(Statement.of(Part.REASON, (longer
                        ? ObservedElections.UNKNOWN_CAUSE
                        : "Their cause is unknown, and no longer setting is available.") + oldVersions()));
                details.add(Statement.of(Part.NEXT, ObservedElections.FIND_CAUSE));
            }
        });
    }

    private String oldVersions() {
        if (preVote().filter(own -> own.state() == PreVote.State.ON).isPresent()) {
            return "";
        }
        // A setting's name does not tell OpenBao from Vault, and a file does not always.
        List<String> versions = family.systems().stream().flatMap(system -> settings.map(CurrentSettings::tuning)
                .orElseGet(() -> CurrentSettings.tuning(system)).versionsWithoutPreVote(system).stream()).toList();
        return " Check your version: " + Words.list(versions) + (versions.size() == 1 ? " runs" : " run")
                + " without pre-vote, so one stalled follower can depose a healthy leader.";
    }

    private void addReason() {
        Result now = advice.current();
        if (advice.evidence().failsByCount()) {
            return;
        }
        String reason;
        if (!now.passes()) {
            reason = Words.sentence(advice.name(now.choice())) + " fails. " + now.failure().orElseThrow();
        } else if (advice.keeps()) {
            reason = (advice.observed().isPresent() ? "In the simulation, this setting" : "It")
                    + " passes all checks, and a leader kill stops writes for " + text(current,
                            Kind.DOWNTIME_PER_KILL_MS)
                    + " (simulated median).";
        } else if (advice.byDowntime()) {
            reason = "It has " + (advice.shorter().isPresent() ? "less" : "the least") + " write downtime: "
                    + change(Kind.DOWNTIME_PER_YEAR_MS, " a year") + ".";
        } else if (advice.evidence().byFloor()) {
            reason = "The listed disturbances already favor longer timeouts, and your count shows even more elections.";
        } else if (isLonger()) {
            reason = family.departure(now.choice(), advice.rtt())
                    .map(text -> text.replace("This setting", Words.sentence(advice.name(now.choice()))))
                    .orElseGet(() -> family.rule(advice.rtt()));
        } else {
            reason = "With --aggressive, a leader kill stops writes for " + change(Kind.DOWNTIME_PER_KILL_MS, "")
                    + " (simulated median). No evidence shows that your sites are calm enough for this setting.";
        }
        details.add(Statement.of(Part.REASON, reason));
    }

    private void addPrice() {
        if (recommended.isPresent() && !advice.keeps()) {
            details.add(Statement.of(Part.PRICE, isLonger()
                    ? "A leader kill stops writes for " + change(Kind.DOWNTIME_PER_KILL_MS, "") + " (simulated median)."
                    : "Elections start at a silence of " + change(Kind.SILENCE_TOLERANCE_MS, "") + "."));
        }
        outlooks.forecast().ifPresent(text -> details.add(Statement.of(Part.PRICE, text).weighing(Weight.HIGH)));
        outlooks.shorter().filter(any -> advice.keeps() && !advice.hasUnknownCause())
                .ifPresent(text -> details.add(Statement.of(Part.PRICE, text).weighing(Weight.HIGH)));
    }

    private String change(Kind kind, String unit) {
        return text(recommended.orElseThrow(), kind) + unit
                + current.get(kind).map(old -> " instead of " + old.text()).orElse("");
    }

    private static String text(SettingFigures setting, Kind kind) {
        return setting.get(kind).map(Figure::text).orElse("an unknown time");
    }

    private Map<String, Long> values(Choice choice) {
        Tuning tuning = settings.map(CurrentSettings::tuning)
                .orElseGet(() -> CurrentSettings.tuning(family.systems().get(0)));
        long timeout = family.electionTimeout(choice);
        // etcd rounds its timeout down, so the user's own values may differ from those of their range.
        return settings.filter(any -> choice.equals(advice.current().choice())).map(CurrentSettings::corrected)
                .orElseGet(() -> tuning.ofRange(new Timeouts(timeout, timeout, choice.timeouts().heartbeat())));
    }

    private SettingFigures figures(Result result) {
        Choice choice = result.choice();
        Outlook outlook = advice.outlook(result);
        List<Figure> figures = new ArrayList<>();
        outlook.downtime().median().ifPresent(median -> figures.add(Figure.of(Kind.DOWNTIME_PER_KILL_MS,
                median.beyond() ? Bound.AT_LEAST : Bound.ESTIMATE, median.value())));
        if (!outlook.silence().injections().isEmpty()) {
            figures.add(Figure.of(Kind.SILENCE_TOLERANCE_MS, outlook.silence().estimate()));
        }
        Optional<Forecast> forecast = OutlookText.known(outlook);
        Optional<Figure> counted = advice.observed().map(count -> count
                .figure(Long.signum(family.electionTimeout(choice) - family.electionTimeout(count.choice(family)))));
        // The user's own count says more than a forecast that is only a lower bound.
        forecast.filter(one -> !one.isLowerBound() || counted.isEmpty())
                .map(one -> Figure.of(Kind.ELECTIONS_PER_MONTH, one.elections(Forecast.MONTH))).or(() -> counted)
                .ifPresent(figures::add);
        forecast.ifPresent(one -> figures.add(Figure.of(Kind.DOWNTIME_PER_YEAR_MS, one.downtime())));
        return new SettingFigures(family.shortLabel(choice), values(choice), family.electionTimeout(choice), figures);
    }
}
