package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.CompanionPlacement;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.product.descriptor.Procedures;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Runs a descriptor's {@code placement} command in one cluster. */
final class DescribedPlacement implements CompanionPlacement {
    /** What the shipped descriptors' command prints. Any other output may hold a secret. */
    private static final Pattern SHIPPED_OUTPUT = Pattern.compile(
            "Trials began with the PostgreSQL primary in [\\w.-]+(, and a synchronous standby in [\\w.-]+)?");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_NOTE_LENGTH = 300;

    private final Procedures.Placement placement;
    private final ClusterNames names;
    private final Ground ground;
    private final Deployment.Observer observer;
    private final int home;
    private boolean givenUp;

    private DescribedPlacement(Procedures.Placement placement, ClusterNames names, Ground ground,
            Deployment.Observer observer, int home) {
        this.placement = placement;
        this.names = names;
        this.ground = ground;
        this.observer = observer;
        this.home = home;
    }

    /** Returns nothing if the placement does not apply to this cluster's layout. */
    static Optional<DescribedPlacement> of(Procedures.Placement placement, ClusterNames names, Ground ground,
            Deployment.Observer observer) {
        List<Integer> processes = IntStream.range(0, names.size())
                .filter(one -> names.kind(one).name().equals(placement.kind())).boxed().toList();
        return placement.home(processes.stream().map(ground::region).toList()).stream()
                .mapToObj(index -> new DescribedPlacement(placement, names, ground, observer, processes.get(index)))
                .findFirst();
    }

    boolean isActive() {
        return !givenUp;
    }

    @Override
    public String region() {
        return ground.region(home);
    }

    @Override
    public Optional<Reason> attempt() {
        Map<String, String> values = names.of(home);
        Ran ran = ClusterFailure.whileDoing("placing " + placement.kind(),
                () -> ground.run(home, placement.run().stream().map(word -> word.with(values)).toList(), TIMEOUT));
        if (!ran.good()) {
            return Optional.of(new Reason("the 'placement' command " + DescribedStep.told(ran, names),
                    "the 'placement' command " + DescribedStep.ending(ran)));
        }
        if (!ran.printed().isBlank()) {
            String text = withRegions(ran.printed());
            boolean harmless = SHIPPED_OUTPUT.matcher(text).matches();
            observer.note(RunEvent.Note.Kind.FACT, harmless ? Reason.own(text) : Reason.quoted(text), List.of());
        }
        return Optional.empty();
    }

    private String withRegions(String printed) {
        String text = names.withoutSecrets(printed).strip().replaceAll("\\s+", " ");
        for (int process = 0; process < names.size(); process++) {
            text = text.replaceAll("\\b" + ClusterNames.node(process) + "\\b",
                    Matcher.quoteReplacement(ground.region(process)));
        }
        return text.substring(0, Math.min(MAX_NOTE_LENGTH, text.length()));
    }

    @Override
    public void giveUp(Reason why) {
        givenUp = true;
        observer.note(RunEvent.Note.Kind.WARNING,
                Reason.own("Longhaul could not place " + placement.kind() + ", so latencies may not be comparable: ")
                        .then(why),
                List.of());
    }
}
