package dev.longhaul.results.report.decision;

import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Decision;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Words;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** What to take in a world, in one line: which products keep the limits, and how these differ. */
@API(status = API.Status.INTERNAL)
public final class DecisionTitle {
    private static final int MUCH_SLOWER = 2;

    private final RunHeader run;
    private final Decision decision;
    private final ChoiceNames names;

    public DecisionTitle(RunHeader run, Decision decision) {
        this.run = run;
        this.decision = decision;
        names = new ChoiceNames(run);
    }

    /** "All keep your limits: etcd writes again after 2.2 s, OpenBao after 18 s (3 trials each)"; Longhaul's own node is none of them. */
    public String of(String world) {
        Goals goals = decision.goals();
        List<Choice> all = decision.in(world);
        List<Choice> offered = offered(all);
        List<Choice> measured = offered.stream()
                .filter(choice -> choice.service(TrialKind.KILL, goals) != Status.OPEN).toList();
        List<Choice> good = measured.stream().filter(this::keeps)
                .sorted(Comparator.comparingLong(DecisionTitle::back)).toList();
        if (measured.isEmpty()) {
            return "Too little was measured to choose";
        }
        if (good.isEmpty()) {
            return all.stream().anyMatch(this::keeps)
                    ? "None of the products keeps all your limits"
                    : "Nothing that was tried keeps all your limits";
        }
        boolean every = good.size() == offered.size();
        return (every && good.size() > 1 ? "All" : Words.list(good.stream().map(this::name).toList()))
                + (good.size() == 1 ? " keeps your limits" : " keep your limits")
                + (good.stream().allMatch(this::whole)
                        ? ""
                        : ", as far as they were measured" + (good.size() == 1 ? "," : ""))
                + times(good)
                + others(measured.stream().filter(choice -> !good.contains(choice)).toList(), "does not keep them",
                        "do not keep them")
                + others(offered.stream().filter(choice -> !measured.contains(choice)).toList(), "was not measured",
                        "were not measured");
    }

    /** The products; where two protocols were compared and no product, those. */
    private static List<Choice> offered(List<Choice> all) {
        List<Choice> products = all.stream().filter(choice -> !choice.cell().cell().yardstick()).toList();
        boolean protocols = all.stream().anyMatch(choice -> !choice.cell().cell().own());
        return products.isEmpty() && protocols ? all : products;
    }

    private boolean keeps(Choice choice) {
        return choice.acceptable(decision.goals()) && !DecisionWords.broken(choice, decision.goals());
    }

    private String name(Choice choice) {
        return names.of(choice.cell().cell()).replaceFirst("^Yardstick: ", "");
    }

    /** ": etcd writes again after 2.2 s, OpenBao after 18 s (1 to 3 trials each)", or of one " and writes again after 2.2 s (1 trial)". */
    private String times(List<Choice> good) {
        String each = good.stream().skip(1).map(choice -> ", " + name(choice) + " " + after(choice))
                .collect(Collectors.joining());
        IntSummaryStatistics trials = good.stream().mapToInt(choice -> choice.outages(TrialKind.KILL).size())
                .summaryStatistics();
        String many = trials.getMin() == trials.getMax()
                ? Words.count(trials.getMax(), "trial", "trials")
                : trials.getMin() + " to " + trials.getMax() + " trials";
        return (good.size() == 1 ? " and" : ": " + name(good.get(0))) + " writes again " + after(good.get(0)) + each
                + " ("
                + many
                + (good.size() == 1 ? ")" : " each)");
    }

    private static String after(Choice choice) {
        return choice.downtime(TrialKind.KILL, true).map(times -> "after " + DecisionWords.typical(times))
                .orElse("after a time that was not measured") + slower(choice);
    }

    /** One that is quick after a kill may need its whole timeout to notice silence; the title must not rank it by its best case alone. */
    private static String slower(Choice choice) {
        TrialKind slowest = slowest(choice);
        if (back(choice, slowest) <= MUCH_SLOWER * back(choice, TrialKind.KILL)) {
            return "";
        }
        return " but " + DecisionWords.typical(choice.downtime(slowest, true).orElseThrow())
                + (slowest == TrialKind.CUT_OFF ? " if cut off" : " if a region is lost");
    }

    private static TrialKind slowest(Choice choice) {
        return DecisionWords.LOSSES.stream().max(Comparator.comparingLong(fault -> back(choice, fault))).orElseThrow();
    }

    /** "; NATS was not measured", "; NATS and Vault were not measured". */
    private String others(List<Choice> others, String one, String several) {
        return others.isEmpty()
                ? ""
                : "; " + Words.list(others.stream().map(this::name).toList()) + " "
                        + (others.size() == 1 ? one : several);
    }

    /** Whether each limit that can be missed in its world was put to the test, and for long enough. */
    private boolean whole(Choice choice) {
        Goals goals = decision.goals();
        boolean regions = run.worlds().stream().filter(world -> world.name().equals(choice.cell().cell().world()))
                .anyMatch(world -> world.nodes().stream().distinct().count() > 1);
        boolean served = DecisionWords.LOSSES.stream().filter(fault -> fault == TrialKind.REGION_LOSS
                ? regions
                : !choice.outages(fault).isEmpty()).noneMatch(fault -> choice.service(fault, goals) == Status.OPEN);
        return served && choice.loss(goals) != Status.OPEN && choice.revocation(goals) != Status.OPEN;
    }

    private static long back(Choice choice) {
        long killed = back(choice, TrialKind.KILL);
        return killed == 0 ? Long.MAX_VALUE : slower(choice).isEmpty() ? killed : back(choice, slowest(choice));
    }

    /** The median time without writes; 0 where none was seen to end. */
    private static long back(Choice choice, TrialKind fault) {
        return choice.downtime(fault, true).flatMap(Sample::median)
                .filter(median -> fault == TrialKind.KILL || !median.beyond()).map(median -> median.value()).orElse(0L);
    }
}
