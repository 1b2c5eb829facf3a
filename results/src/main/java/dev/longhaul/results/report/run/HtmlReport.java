package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.Busy;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.HarnessNotes;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Page;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.section.Beside;
import dev.longhaul.results.report.section.ClientChecks;
import dev.longhaul.results.report.section.ClientsSection;
import dev.longhaul.results.report.section.DistanceSection;
import dev.longhaul.results.report.section.ExcludedTrials;
import dev.longhaul.results.report.section.Losing;
import dev.longhaul.results.report.section.Method;
import dev.longhaul.results.report.section.QuietSection;
import dev.longhaul.results.report.section.SplitBrains;
import dev.longhaul.results.report.section.Trade;
import dev.longhaul.results.report.section.TwinWords;
import dev.longhaul.results.report.section.Unserved;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apiguardian.api.API;

/** The page: the two minutes first, then the hour. */
@API(status = API.Status.INTERNAL)
public final class HtmlReport {
    private static final List<String[]> CONTENTS = List.of(new String[]{"verdicts", "Verdicts"},
            new String[]{"trade", "The trade"}, new String[]{"distance", "Distance"},
            new String[]{"losing", "Losing the leader"}, new String[]{"quiet", "Quiet operation"},
            new String[]{"split-brain", "Split-brain"}, new String[]{"clients", "Clients"},
            new String[]{"method", "Method"});

    private static final int AFTER_QUIET = 5;
    private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private HtmlReport() {
    }

    public static String of(Facts facts) {
        return of(facts, Optional.empty(), new ArrayList<>());
    }

    /**
     * @param failed a test is told first, for that is what its reader came for
     * @param pictures takes each picture of the page
     */
    public static String of(Facts facts, Optional<FailedTest> failed, List<Picture> pictures) {
        Html html = new Html(pictures);
        RunHeader run = facts.header();
        html.open("header");
        html.add("p", "Longhaul, run " + run.id() + ", " + started(run), "class", "meta");
        String title = failed.map(FailedTestSection::title).orElseGet(() -> Headline.of(facts));
        html.add("h1", title);
        if (failed.isPresent() && facts.nobodyLeads() && Unserved.table(facts).rows().isEmpty()) {
            return ofService(html, facts, failed.get());
        }
        html.prose("p", status(facts), "class", interrupted(run) ? "alert" : "meta");
        HarnessNotes.details(run).forEach(note -> html.add("p", note, "class", "alert"));
        Busy.seen(facts).ifPresent(busy -> html.prose("p", busy, "class", "alert"));
        html.raw("<!--contents-->").close("header");
        failed.ifPresent(test -> FailedTestSection.write(html, test, facts));
        answers(html, facts);
        VerdictTable.write(html, facts);
        Trade.write(html, facts);
        DistanceSection.write(html, facts);
        Losing.write(html, facts);
        QuietSection.write(html, facts);
        Beside.write(html, facts);
        SplitBrains.write(html, facts);
        ClientsSection.write(html, facts);
        ScheduleSection.write(html, facts);
        Method.write(html, facts);
        return Page.of("Longhaul: " + title, status(facts).plain(), contents(facts, failed.isPresent()),
                html.toString());
    }

    /** The rest of the page of a test without leaders or times: it chooses nothing, and its pieces are no sample of trials. */
    private static String ofService(Html html, Facts facts, FailedTest test) {
        Busy.seen(facts).ifPresent(busy -> html.prose("p", busy, "class", "alert"));
        html.raw("<!--contents-->").close("header");
        FailedTestSection.write(html, test, facts);
        html.open("section", "id", "clients");
        Page.heading(html, "h2", "clients", "What clients saw");
        ClientChecks.write(html, facts);
        html.close("section");
        Method.write(html, facts);
        return Page.of("Longhaul: " + FailedTestSection.title(test), status(facts).plain(),
                List.of(new String[]{FailedTestSection.ID, "The test"}, new String[]{"clients", "Clients"},
                        new String[]{"method", "Method"}),
                html.toString());
    }

    private static List<String[]> contents(Facts facts, boolean test) {
        List<String[]> contents = new ArrayList<>(CONTENTS);
        if (!facts.twins().isEmpty()) {
            contents.add(AFTER_QUIET, new String[]{TwinWords.SECTION, "Simulated"});
        }
        if (!facts.schedules().isEmpty()) {
            contents.add(contents.size() - 1, new String[]{ScheduleSection.ID, "Schedules"});
        }
        if (test) {
            contents.add(0, new String[]{FailedTestSection.ID, "The test"});
        }
        return contents;
    }

    /** The second in which it began; as it is recorded where that is no time. */
    private static String started(RunHeader run) {
        try {
            return SECOND.format(OffsetDateTime.parse(run.startedAt()).withOffsetSameInstant(ZoneOffset.UTC)) + " UTC";
        } catch (DateTimeParseException e) {
            return run.startedAt();
        }
    }

    private static boolean interrupted(RunHeader run) {
        return !"complete".equals(run.status());
    }

    /** How the run went. */
    public static Prose status(Facts facts) {
        RunHeader run = facts.header();
        long invalid = facts.analysis.trials().stream().filter(t -> !t.trial().valid()).count();
        int inexact = ExcludedTrials.inexact(facts.analysis.trials()).size();
        String trials = Words.count(facts.analysis.trials().size(), "trial", "trials") + " with nodes "
                + Backends.phrase(run)
                + (invalid == 0
                        ? inexact == 0 ? ", all valid" : ""
                        : ", " + invalid + " of them invalid and left out")
                + (inexact == 0 ? "" : ", " + inexact + " too inexact for a time to a leader");
        String what = switch (run.status()) {
            case "complete" -> "The run is complete: ";
            case "interrupted" -> "The run was interrupted; what it had measured by then follows: ";
            case "cut_short" ->
                "The run was cut short, because its disk took no more; what it had measured by then follows: ";
            case "failed" -> "The run failed; what it had measured by then follows: ";
            default -> "The run has no recorded end (it is still running, or was killed); what there is follows: ";
        };
        return Prose.of(what + (facts.analysis.trials().isEmpty() ? "no trial" : trials)
                + (run.wall() > 0 ? ", in " + Numbers.duration(run.wall()) : "") + ", seed "
                + run.seed()
                + ".");
    }

    private static void answers(Html html, Facts facts) {
        html.open("section", "id", "answer");
        html.open("div", "class", "answers");
        for (WorldAnswer answer : WorldAnswer.all(facts)) {
            html.open("div", "class", "answer", "style",
                    "--c:var(--s" + (Math.floorMod(facts.colour(answer.world()), 6) + 1) + ")");
            html.add("h3", answer.world());
            html.open("p", "class", "take").text(answer.headline());
            facts.world(answer.world()).filter(w -> !w.title().isEmpty())
                    .ifPresent(w -> html.add("small", w.title()));
            html.close("p");
            answer.sentences().forEach(sentence -> html.prose("p", sentence));
            html.close("div");
        }
        html.close("div");
        RunFindings.general(facts).forEach(sentence -> html.prose("p", sentence, "class", "lead"));
        html.close("section");
    }
}
