package dev.longhaul.results.report.decision;

import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Question;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.report.decision.DecisionFields.Field;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/** The table of the decision page: a row for each choice, a column for each {@link Question}; the yardstick comes last. */
@API(status = API.Status.INTERNAL)
public final class DecisionTable {
    private static final int COLUMNS = Question.values().length + 1;

    private final Html html;
    private final Goals goals;
    private final ChoiceNames names;
    private final DecisionFields fields;
    private final DecisionCost cost;
    /** Of what was kept in every one of them. */
    private final List<Long> trials = new ArrayList<>();

    /**
     * @param stretched whether nodes stand in several regions, so that one can be lost
     * @param ownState cells in which reads are the own state of the node that is asked
     */
    public DecisionTable(Html html, RunHeader run, Goals goals, boolean stretched, Set<Cell> ownState) {
        this.html = html;
        this.goals = goals;
        names = new ChoiceNames(run);
        fields = new DecisionFields(run, goals, stretched, ownState);
        cost = new DecisionCost(run, goals);
    }

    public void write(List<Choice> choices, List<Documented> documented) {
        html.open("table", "class", "verdicts decision").open("thead").open("tr");
        html.add("th", "What can be chosen", "scope", "col");
        for (Question question : Question.values()) {
            html.add("th", question.head(), "scope", "col");
        }
        html.close("tr").close("thead");
        choices.stream().filter(choice -> !choice.cell().cell().yardstick()).forEach(this::row);
        documented.forEach(this::row);
        choices.stream().filter(choice -> choice.cell().cell().yardstick()).forEach(this::row);
        html.open("tbody").open("tr").add("td", Certainty.legend(trials), "colspan", Integer.toString(COLUMNS), "class",
                "cost").close("tr").close("tbody").close("table");
    }

    private void row(Choice choice) {
        boolean own = choice.cell().cell().yardstick();
        html.open("tbody", "class", own ? "yardstick" : "choice").open("tr").open("th", "scope", "row")
                .text((DecisionWords.broken(choice, goals) ? "✕ " : "") + names.of(choice.cell().cell()));
        names.title(choice.cell().cell()).ifPresent(title -> html.add("small", title));
        html.close("th");
        for (Question question : Question.values()) {
            field(question, fields.of(question, choice));
        }
        last(cost.of(choice));
    }

    /** What others say, in their words: neither coloured nor judged. */
    private void row(Documented row) {
        html.open("tbody", "class", "documented").open("tr").open("th", "scope", "row").text(row.name())
                .add("small", "documented, not measured").close("th");
        for (Question question : Question.values()) {
            html.open("td", "data-s", question.head())
                    .text(row.figures().getOrDefault(question.key(), "not documented"));
            if (question == Question.RUN) {
                Documented.MORE.stream().map(row.figures()::get).filter(text -> text != null)
                        .forEach(text -> html.add("small", text));
            }
            html.close("td");
        }
        String said = row.figures().getOrDefault(Documented.COST, "");
        last((said.isEmpty() ? "" : said + " ") + "Source: " + row.source());
    }

    private void last(String sentence) {
        html.close("tr").open("tr").add("td", sentence, "colspan", Integer.toString(COLUMNS), "class", "cost")
                .close("tr").close("tbody");
    }

    /** What was found, coloured where it was judged, and smaller what stands behind it. */
    private void field(Question question, Field field) {
        if (field.status() == Status.KEPT) {
            trials.add(field.trials());
        }
        html.open("td", "class", Certainty.style(field.status(), field.trials()), "data-s", question.head())
                .add("b", Certainty.mark(field.status(), field.trials()) + field.value());
        field.small().forEach(line -> html.add("small", line));
        html.close("td");
    }
}
