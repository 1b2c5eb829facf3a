package dev.longhaul.results.report.decision;

import dev.longhaul.results.decision.Question;
import dev.longhaul.results.measure.RecoveryTimes.Stage;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.recovery.RecoveryText;
import java.util.List;
import java.util.function.Function;

/** The figures by which products are compared, each with the section that explains it. */
enum Column {
    KILL(Question.DIES, "downtime", product -> product.downtime(TrialKind.KILL)),
    REGION_LOSS(Question.REGION, "downtime", product -> product.downtime(TrialKind.REGION_LOSS)),
    PARTITION(Question.CUT_OFF, "downtime", product -> product.downtime(TrialKind.CUT_OFF)),
    SINGLE_POINTS("single_points", "Single points of failure", "downtime", Product::singlePoints),
    RECOVERY("recovery", RecoveryText.name(Stage.SERVICE), "recovery", product -> product.recovery(Stage.SERVICE)),
    REDUNDANCY("redundancy", RecoveryText.name(Stage.REDUNDANCY), "recovery",
            product -> product.recovery(Stage.REDUNDANCY)),
    LATENCY(Question.WRITE, "cost", Product::writeLatency),
    LOST_WRITES(Question.LOST, "safety", Product::lostWrites),
    REVOCATION(Question.WITHDRAWN, "safety", Product::revocation),
    SPLIT_BRAIN(Question.TWO_ACTIVE, "safety", Product::splitBrain),
    STEPS("steps", "Manual steps", "cost", Product::manualSteps),
    MACHINES(Question.RUN, "cost", Product::machines),
    TRAFFIC("traffic", "Inter-region traffic", "cost", Product::traffic);

    /** The key of the figure in a file of documented products. */
    final String key;
    final String section;
    final Function<Product, Answer> answer;
    private final String head;

    Column(Question question, String section, Function<Product, Answer> answer) {
        this(question.key(), question.head(), section, answer);
    }

    Column(String key, String head, String section, Function<Product, Answer> answer) {
        this.key = key;
        this.head = head;
        this.section = section;
        this.answer = answer;
    }

    /** Returns the heading, with what a reader must know before comparing the figures of these products. */
    Value heading(Facts facts, List<Product> products) {
        boolean unlike = this == LATENCY
                && WorldWrites.leadersDiffer(products.stream().map(product -> product.choice().cell()).toList());
        return Value.of(head(facts))
                .note(isRecovery() ? RecoveryText.mark(facts.header()) : "")
                .note(unlike ? Words.LEADERS_DIFFER : "");
    }

    /** Only a Compose project has each of its services tested. */
    boolean appliesTo(Facts facts) {
        return this != SINGLE_POINTS || !facts.projects().isEmpty();
    }

    boolean isRecovery() {
        return this == RECOVERY || this == REDUNDANCY;
    }

    String head(Facts facts) {
        return head.replace(TrialKind.KILL.label(), Words.kind(TrialKind.KILL, facts.header()))
                .replace(TrialKind.CUT_OFF.label(), Words.kind(TrialKind.CUT_OFF, facts.header()));
    }
}
