package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Withdrawn;
import dev.longhaul.results.decision.Withdrawn.Meanwhile;
import dev.longhaul.results.report.decision.DecisionFields.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** For how long what was withdrawn is still honoured: of each thing the worst of all regions, whatever happened to them. */
@API(status = API.Status.INTERNAL)
public final class WithdrawnField {
    private WithdrawnField() {
    }

    public static Field of(Choice choice, Goals goals) {
        List<Withdrawn> all = choice.withdrawn();
        if (all.isEmpty()) {
            return Field.open("not measured", List.of());
        }
        List<String> lines = new ArrayList<>(all.stream().collect(Collectors.groupingBy(Withdrawn::thing,
                Collectors.maxBy(Comparator.comparingLong(w -> w.honoured().longest()))))
                .values().stream().flatMap(Optional::stream).sorted(Comparator.comparing(Withdrawn::thing).reversed())
                .map(w -> DecisionWords.name(w) + (w.honoured().longest() > 0 ? meanwhile(w) : "") + ": "
                        + DecisionWords.honoured(w))
                .toList());
        Status status = choice.revocation(goals);
        if (status == Status.KEPT) {
            lines.add(Certainty.still(choice.withdrawals(), "miss your limit"));
        }
        return new Field(status, choice.withdrawals(), howLong(choice.judged()), lines);
    }

    private static String meanwhile(Withdrawn withdrawn) {
        return switch (withdrawn.meanwhile()) {
            case NOTHING -> "";
            case CUT_OFF -> ", region cut off";
            case REGION_LOST -> ", active region lost";
        };
    }

    private static String howLong(List<Withdrawn> all) {
        Set<Meanwhile> open = all.stream().filter(w -> w.honoured().censoredCount() > 0).map(Withdrawn::meanwhile)
                .collect(Collectors.toSet());
        if (!open.isEmpty()) {
            return open.equals(Set.of(Meanwhile.CUT_OFF))
                    ? "as long as a region is cut off"
                    : open.equals(Set.of(Meanwhile.REGION_LOST))
                            ? "valid again after a region is lost"
                            : "longer than was watched";
        }
        long longest = all.stream().mapToLong(w -> w.honoured().longest()).max().orElse(0);
        return longest == 0 ? "refused at once" : "for up to " + Numbers.duration(longest);
    }
}
