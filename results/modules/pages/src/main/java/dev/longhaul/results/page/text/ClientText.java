package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.SystemRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says once what the clients of a run's products do. */
public final class ClientText {
    private ClientText() {
    }

    /** Returns one sentence, or nothing if no product has recorded its clients. */
    public static String sentence(Facts facts) {
        return sentence(facts, facts.featured());
    }

    /** Returns the same for only some products. */
    public static String sentence(Facts facts, List<CellResult> products) {
        Map<String, List<String>> namesByHabit = new LinkedHashMap<>();
        for (CellResult product : products) {
            Optional<SystemRecord> system = facts.header().system(product.cell());
            if (system.flatMap(SystemRecord::routing).isEmpty()) {
                continue;
            }
            boolean onlyProbes = product.targets().covered().cuts().stream().anyMatch(LinkCut::triesEveryNode);
            namesByHabit.computeIfAbsent(habit(system.get(), onlyProbes), _ -> new ArrayList<>())
                    .add(facts.name(product.cell()));
        }
        if (namesByHabit.isEmpty()) {
            return "";
        }
        if (namesByHabit.size() == 1) {
            return "Clients " + namesByHabit.keySet().iterator().next() + ".";
        }
        List<String> clauses = new ArrayList<>();
        namesByHabit
                .forEach((habit, names) -> clauses.add(Words.list(names.stream().distinct().toList()) + " " + habit));
        return "Clients of " + String.join("; those of ", clauses) + ".";
    }

    private static String habit(SystemRecord system, boolean onlyProbes) {
        Routing routing = system.routing().orElseThrow();
        String first = switch (routing) {
            case LEADER -> "use the leader";
            case NEAREST, STAY -> "use their nearest working node";
            case ENDPOINTS -> "try the deployment’s own endpoints in turn";
        };
        if (system.takesDetours()) {
            return first + ", or else any node that forwards their requests";
        }
        return onlyProbes ? first + ", but while a link is cut, the probes also try nodes that forward" : first;
    }
}
