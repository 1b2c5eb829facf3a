package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.decision.Decision;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.report.Report;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.HarnessNotes;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Page;
import dev.longhaul.results.report.page.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The page that a committee reads: what can be chosen, by the figures that it is ranked by, on one sheet. */
@API(status = API.Status.INTERNAL)
public final class DecisionPage {
    private final Facts facts;
    private final Decision decision;
    private final DecisionTitle titles;
    private final List<Documented> documented;
    private final Html html;

    private DecisionPage(Facts facts, List<Documented> documented, List<Picture> pictures) {
        html = new Html(pictures);
        this.facts = facts;
        this.documented = documented;
        decision = facts.decision();
        titles = new DecisionTitle(facts.header(), decision);
    }

    /** @param pictures takes those that are on it */
    public static String of(Facts facts, List<Documented> documented, List<Picture> pictures) {
        return new DecisionPage(facts, documented, pictures).page();
    }

    private String page() {
        RunHeader run = facts.header();
        List<String> worlds = facts.worlds().stream().map(world -> world.replaceFirst("/.*", "")).distinct().toList();
        boolean one = worlds.size() == 1;
        String title = one ? titles.of(worlds.get(0)) : "What to run where, by your limits";
        html.open("header");
        html.add("p", "Longhaul, " + run.startedAt().replaceFirst("T.*", "") + ", run " + run.id()
                + (run.earlierRuns().isEmpty()
                        ? ""
                        : ", with the trials of "
                                + Words.list(run.earlierRuns().stream().map(EarlierRun::id).toList()))
                + (one && !Backends.installation(run) ? ", in " + worlds.get(0) : ""),
                "class", "meta");
        Optional<String> failure = HarnessNotes.title(run);
        html.add("h1", failure.orElse(title));
        HarnessNotes.details(run).forEach(note -> html.add("p", note, "class", "alert"));
        html.add("p", DecisionWords.limits(decision.goals()), "class", "meta").close("header");
        for (String world : worlds) {
            world(world, worlds.size() > 1);
        }
        settings();
        return Page.of("Longhaul: " + failure.orElse(one ? "In " + worlds.get(0) + ": " + lower(title) : title),
                DecisionWords.limits(decision.goals()), List.of(), html.toString());
    }

    private static String lower(String text) {
        return text.startsWith("Nothing") || text.startsWith("None ") || text.startsWith("Too")
                || text.startsWith("All ")
                        ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
                        : text;
    }

    private void world(String world, boolean several) {
        html.open("section", "id", Facts.slug(world));
        if (several) {
            html.add("h2", "In " + world + " " + lower(titles.of(world)));
        }
        OutagePicture.of(facts.header(), decision.goals(), world, decision.in(world))
                .ifPresent(picture -> Figures.picture(html, picture));
        html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", "Choices in " + world);
        new DecisionTable(html, facts.header(), decision.goals(), stretched(world), facts.ownState()).write(
                decision.in(world),
                documented);
        html.close("div");
        ProductSettings.of(facts, world).forEach(setting -> html.prose("p", setting, "class", "note"));
        html.close("section");
    }

    private boolean stretched(String world) {
        return facts.worlds().stream().filter(one -> (one + "/").startsWith(world + "/")).anyMatch(facts::stretched);
    }

    private static String known(String what, String text) {
        return text.isEmpty() ? "" : what + " " + text + ", ";
    }

    private void settings() {
        RunHeader run = facts.header();
        html.open("section", "id", "in-force").add("h2", "What was measured").open("dl");
        for (SystemRecord system : run.systems().stream()
                .sorted(Comparator.comparing(system -> Cell.isYardstick(system.name()))).toList()) {
            item(Backends.installation(run) ? system.title() : ChoiceNames.of(system),
                    known("version", system.version())
                            + known("licence", system.licence()) + known("image", system.image())
                            + (Backends.installation(run)
                                    ? "with the settings that it has"
                                    : system.leaderless()
                                            ? Words.NO_LEADER + ", so each of its nodes is hit in turn"
                                            : "shipped with timeouts of "
                                                    + system.shipped().label().replaceFirst("/.*", "")
                                                            .replaceFirst("^(\\d+)-\\1$", "$1")
                                                    + " ms"
                                                    + (system.timer() == FollowerTimer.RESET
                                                            ? ""
                                                            : ", by which " + system.timer().text(system.shipped()))));
        }
        if (!Backends.installation(run)) {
            links(run);
        }
        run.worlds().forEach(world -> item(Backends.installation(run) ? "Where" : world.name(),
                world(world) + (Backends.installation(run) ? "; all clients stood where Longhaul ran" : "")));
        item("How", Words.sentence(Backends.phrase(run)) + ". A time is the longest after the failure in which "
                + "nothing was acknowledged, " + DecisionWords.longest(run)
                + ". The signs judge the longest time seen, not the median."
                + moments());
        item("Not looked at", "Price, support, certifications, " + (Backends.installation(run)
                ? ""
                : "the loss of a machine’s power (what a killed process had written was still there, on the disk or not yet), ")
                + "and what a row calls not measured.");
        item("Repeat it with", Stream.concat(run.earlierRuns().stream().map(EarlierRun::command),
                Stream.of(run.command())).collect(Collectors.joining("; then ")));
        html.close("dl");
        html.open("p", "class", "note").text("All else, with every interval and the source of every distance: ")
                .open("a", "href", Report.PAGE).text("the full report").close("a").text(".").close("p")
                .close("section");
    }

    /** What stood between the nodes, of each system, or once where it is the same for all. */
    private void links(RunHeader run) {
        List<String> all = run.systems().stream().map(SystemRecord::links).filter(text -> !text.isEmpty()).distinct()
                .toList();
        if (all.size() == 1) {
            item("Links", all.get(0));
        } else if (!all.isEmpty()) {
            item("Links", run.systems().stream().map(system -> ChoiceNames.of(system) + ": " + system.links())
                    .collect(Collectors.joining("; ")));
        }
    }

    /** Command lines and people need time to bring a fault about. */
    private String moments() {
        long longest = facts.analysis.run().faults().stream().mapToLong(fault -> fault.inEffect() - fault.t()).max()
                .orElse(0);
        return Backends.installation(facts.header()) && longest > 0
                ? " Bringing a fault about took up to " + Numbers.duration(longest) + ": a time may be longer by that."
                : "";
    }

    private static String world(WorldRecord world) {
        long longest = world.links().stream().mapToLong(there -> there.delay() + world.links().stream()
                .filter(back -> back.from() == there.to() && back.to() == there.from()).mapToLong(back -> back.delay())
                .findFirst().orElse(there.delay())).max().orElse(0);
        return (world.title().isEmpty() ? "" : world.title() + "; ") + "nodes in "
                + String.join(", ", world.nodes())
                + (longest == 0 ? "" : "; longest round trip " + Numbers.duration(longest));
    }

    private void item(String name, String value) {
        html.add("dt", name).add("dd", value);
    }
}
