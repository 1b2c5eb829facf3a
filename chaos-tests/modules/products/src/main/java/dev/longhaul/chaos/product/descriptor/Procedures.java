package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an operator can ask of a running cluster, as far as its descriptor defines that.
 *
 * @param transfer how the leader gives up its role
 * @param filling how a fill is loaded
 * @param snapshots how data is moved
 * @param application what applications ask of it
 * @param named lists of operator steps, as written
 * @param placement how supporting processes get their roles before each trial
 * @param clients how clients declare keys and notice the end of a session
 */
public record Procedures(Optional<Transfer> transfer, Filling filling, Optional<Snapshots> snapshots,
        Supplier<DescribedApplication> application, Map<String, Fields> named, Optional<Placement> placement,
        ClientSetup clients) {
    static final Procedures NONE = only(() -> DescribedApplication.PLAIN, Map.of(), ClientSetup.NONE);

    /**
     * A leadership transfer.
     *
     * @param target is sent to the wanted leader first, to keep its id; empty if the product picks the successor
     * @param leader is sent to the current leader
     * @param pause the nanoseconds for which the old leader then stays out of elections
     */
    public record Transfer(Optional<SetUpStep> target, SetUpStep leader, long pause) {}

    /**
     * A command for one process of a kind, whose region gets the primary.
     *
     * @param sharedRegion whether it is only for a process that shares its region with another of its kind
     * @param setting the setting without which it does not apply
     */
    public record Placement(String kind, boolean sharedRegion, List<Template> run, Optional<String> setting) {
        /**
         * Returns the index of the process that runs the command; empty if the placement does not apply.
         *
         * @param regions of the processes of this kind
         */
        public OptionalInt home(List<String> regions) {
            if (!sharedRegion) {
                return IntStream.range(0, regions.size()).findFirst();
            }
            // In a single region, no placement is worse than another.
            if (Set.copyOf(regions).size() == 1) {
                return OptionalInt.empty();
            }
            return IntStream.range(0, regions.size())
                    .filter(index -> Collections.frequency(regions, regions.get(index)) > 1).findFirst();
        }
    }

    static Procedures only(Supplier<DescribedApplication> application, Map<String, Fields> named, ClientSetup clients) {
        return new Procedures(Optional.empty(), Filling.NONE, Optional.empty(), application, named, Optional.empty(),
                clients);
    }

    /** Returns every request of these procedures. */
    Stream<SetUpStep> steps() {
        return Stream.concat(clients.declaration().stream().map(Declaration::step),
                transfer.stream().flatMap(steps -> Stream.concat(steps.target().stream(), Stream.of(steps.leader()))));
    }

    /** Returns the requests that load and move a fill. */
    Stream<Ask> dataRequests() {
        return Stream.concat(filling.asks(), snapshots.stream().flatMap(Snapshots::asks));
    }

    /** Returns what a fill adds to the nodes' command, with or without catch-up trials. */
    public List<Template> arguments(boolean shortLog) {
        return Stream.concat(filling.arguments().stream(),
                catchUp(shortLog).stream().flatMap(one -> one.arguments().stream())).toList();
    }

    /** Returns the value of {@code ${shortLog}}. */
    public String text(boolean shortLog) {
        return catchUp(shortLog).map(Snapshots.CatchUp::text).orElse("");
    }

    private Optional<Snapshots.CatchUp> catchUp(boolean planned) {
        return snapshots.flatMap(Snapshots::catchUp).filter(one -> planned);
    }

    /** Lists the non-default settings of a cluster with a fill. */
    public String settings(boolean shortLog) {
        return Stream.concat(arguments(shortLog).stream().map(Template::text), text(shortLog).lines())
                .map(String::strip).collect(Collectors.joining(", "));
    }
}
