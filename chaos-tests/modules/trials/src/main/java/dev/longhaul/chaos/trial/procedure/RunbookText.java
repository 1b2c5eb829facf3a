package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.chaos.input.schedule.Calls;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.input.schedule.Procedure;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.WrittenSecrets;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a system's procedures as numbered steps, with the requests and commands that Longhaul uses. */
public final class RunbookText {

    private static final List<String> IN_TITLE = List.of("do", "fault", "step", "target", "name", "until", "unplanned",
            "health");

    private RunbookText() {
    }

    /** @param services the services that steps can name */
    public static String of(SystemDescriptor system, List<String> services) {
        StringBuilder text = new StringBuilder(
                system.title() + "\n\n${...} is a variable of the descriptor. A step with"
                        + " several nodes takes one at a time, and the leader last.\n");
        system.procedures().named().forEach((name, definition) -> {
            text.append("\n").append(name).append(definition.has("title") ? ": " + definition.text("title") : "")
                    .append("\n");
            int number = 0;
            for (Action action : Procedure.read(definition, new Placement(List.of(), List.of(services))).actions()) {
                text.append(String.format(Locale.ROOT, "%3d. %s\n", ++number, Words.sentence(title(action))));
                details(system, action).flatMap(String::lines)
                        .forEach(line -> text.append("       ").append(line).append("\n"));
            }
        });
        return WrittenSecrets.hide(system, text.toString());
    }

    private static String title(Action action) {
        Fields step = action.fields();
        boolean aimed = action.verb() == Action.Verb.REPLACE
                || action.verb() != Action.Verb.HEAL && action.lasts() == 0;
        return action.describe(step.has("target") ? step.words("target") : aimed ? "the node" : "")
                + (action.verb() == Action.Verb.STEP_DOWN ? ", if it is the leader" : "");
    }

    private static Stream<String> details(SystemDescriptor system, Action action) {
        Stream<String> transfer = system.procedures().transfer().stream()
                .filter(any -> action.verb() == Action.Verb.STEP_DOWN
                        && !system.procedures().named().containsKey(Calls.STEP_DOWN))
                .flatMap(steps -> Stream.concat(
                        steps.target().stream().map(step -> "to the successor: " + request(step)),
                        Stream.of("to the leader: " + request(steps.leader()))));
        return Stream.of(transfer, action.fields().keys().stream().filter(key -> !IN_TITLE.contains(key))
                .map(key -> key + ": " + text(action.fields().value(key))),
                Stream.of("Then follow the procedure '" + Calls.JOIN + "'.")
                        .filter(any -> action.verb() == Action.Verb.REPLACE
                                && system.procedures().named().containsKey(Calls.JOIN)),
                Stream.of("Repeat this until it succeeds.")
                        .filter(any -> action.verb() == Action.Verb.WAIT && action.asks()))
                .flatMap(lines -> lines);
    }

    private static String request(SetUpStep step) {
        Ask ask = step.ask();
        return (ask.method() + " " + ask.path().text() + " " + ask.body().text()).strip()
                + (step.keep().isEmpty() ? "" : ", and keep " + step.keep());
    }

    private static String text(Yaml value) {
        if (value instanceof Yaml.Sequence list) {
            return list.items().isEmpty()
                    ? "none"
                    : list.items().stream().map(RunbookText::text)
                            .map(word -> word.matches("[\\w/.:=${}-]+") ? word : Template.shellWord(word))
                            .collect(Collectors.joining(" "));
        }
        return value instanceof Yaml.Mapping mapping
                ? mapping.fields().entrySet().stream()
                        .map(entry -> entry.getKey() + " = " + text(entry.getValue())).collect(Collectors.joining(", "))
                : ((Yaml.Scalar) value).text();
    }
}
