package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Withdrawn;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.page.WritePlaces;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What it costs to take a choice, in one sentence: the gravest first, and only that. */
@API(status = API.Status.INTERNAL)
public final class DecisionCost {
    private final Goals goals;
    private final boolean installation;
    private final WritePlaces places;

    public DecisionCost(RunHeader run, Goals goals) {
        this.goals = goals;
        installation = Backends.installation(run);
        places = new WritePlaces(run);
    }

    public String of(Choice choice) {
        if (choice.contradictions() > 0) {
            String told = Words.count(choice.contradictions(), "thing", "things")
                    + " that cannot be true together";
            if (choice.lost().writes() == 0) {
                return "Clients were told " + told + ": do not use it like this.";
            }
            return (works(choice, TrialKind.CUT_OFF)
                    ? "Both sides serve once somebody takes over from a region that is only cut off: "
                    : "")
                    + Words.count(choice.lost().writes(), "acknowledged write was", "acknowledged writes were")
                    + " gone afterwards, and clients were told " + told + ".";
        }
        if (DecisionWords.broken(choice, goals)) {
            return "It does not work here: " + VerdictWords.decided(choice.cell()) + ".";
        }
        if (choice.loss(goals) == Status.MISSED) {
            return Words.count(choice.lost().writes(), "acknowledged write was", "acknowledged writes were")
                    + " gone afterwards, the oldest " + Numbers.duration(choice.lost().reach()) + " old.";
        }
        return Stream.of(DecisionWords.LOSSES.stream().filter(fault -> choice.service(fault, goals) == Status.MISSED)
                .map(fault -> late(choice, fault)).findFirst(), honoured(choice)).flatMap(Optional::stream).findFirst()
                .orElseGet(() -> price(choice));
    }

    private String late(Choice choice, TrialKind fault) {
        long longest = choice.service(fault).mapToLong(times -> times.longest()).max().orElse(0);
        return (installation ? "Clients waited " : "Clients of one region waited ") + Numbers.duration(longest) + " "
                + DecisionWords.after(choice, fault) + "; your limit is " + Numbers.duration(goals.service()) + ".";
    }

    private Optional<String> honoured(Choice choice) {
        return choice.judged().stream().filter(w -> w.honoured().longest() > goals.revocation())
                .max(Comparator.comparingLong(w -> w.honoured().longest()))
                .map(w -> {
                    boolean again = w.meanwhile() == Withdrawn.Meanwhile.REGION_LOST;
                    return switch (w.thing()) {
                        case "token" -> again ? "A revoked token works again " : "A revoked token still works ";
                        default -> "The old value of a replaced secret is "
                                + (again ? "given out again " : "still given out ");
                    } + (installation ? "at the node in " : "in ") + w.client() + meanwhile(w) + " ("
                            + DecisionWords.honoured(w) + ").";
                });
    }

    private static String meanwhile(Withdrawn withdrawn) {
        boolean open = withdrawn.honoured().censoredCount() > 0;
        return switch (withdrawn.meanwhile()) {
            case NOTHING -> open ? ", longer than was watched" : "";
            case CUT_OFF -> open ? " for as long as that region is cut off" : "";
            case REGION_LOST -> " once the active region is lost";
        };
    }

    private String price(Choice choice) {
        List<WriteLatency> writes = places.of(choice);
        String dies = choice.cell().leaderless() ? "one of its nodes dies" : "its active node dies";
        String back = choice.downtime(TrialKind.KILL, true).map(
                times -> (works(choice, TrialKind.KILL) ? "Somebody" : "Nobody")
                        + " has to act when " + dies + ": writes are back after " + Words.about(times))
                .orElse("What happens when " + dies + " was not measured");
        if (works(choice, TrialKind.REGION_LOSS)) {
            back += ". Somebody has to act when a whole region is lost";
        }
        if (writes.isEmpty()) {
            return back + ".";
        }
        WriteLatency dearest = writes.get(writes.size() - 1);
        return back + ". The price is " + Words.middle(dearest.latency()) + " for a write from " + dearest.client()
                + ".";
    }

    private static boolean works(Choice choice, TrialKind fault) {
        return choice.effort().work().stream().anyMatch(work -> work.fault() == fault);
    }
}
