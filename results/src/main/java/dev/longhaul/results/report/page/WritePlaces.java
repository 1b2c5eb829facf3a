package dev.longhaul.results.report.page;

import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.RunHeader;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** What writes take, told of the places where clients really stood: at an installation all of them stand where Longhaul runs. */
@API(status = API.Status.INTERNAL)
public final class WritePlaces {
    /** Stands for the region of all clients of an installation. */
    private static final String HERE = "where Longhaul ran";

    private final boolean here;

    public WritePlaces(RunHeader run) {
        here = Backends.installation(run);
    }

    /** Of each place of a client, and of a leader. */
    public List<WriteLatency> of(Collection<WriteLatency> measured) {
        return WorldWrites.of(measured.stream().map(w -> here
                ? new WriteLatency(HERE, w.leader(), w.bound(), w.latency(), w.refused(), w.unknown(), w.moved())
                : w).toList(), 0).pairs();
    }

    /** Those of a choice that were acknowledged, the quickest first. */
    public List<WriteLatency> of(Choice choice) {
        return of(choice.cell().writes()).stream().filter(w -> w.latency().median().isPresent())
                .sorted(Comparator.comparingLong((WriteLatency w) -> w.latency().median().orElseThrow().value()))
                .toList();
    }

    /** "from eu-west-1, beside the leader"; at an installation "to a leader in Paris", as all come from one place. */
    public String way(WriteLatency writes) {
        if (!writes.led()) {
            return "from " + (here ? HERE : writes.client());
        }
        return here
                ? "to a leader in " + writes.leader()
                : "from " + writes.client() + (writes.client().equals(writes.leader())
                        ? ", beside the leader"
                        : " to a leader in " + writes.leader());
    }

    /** A sentence for tables that name clients by regions, with a blank before it; empty where these are true. */
    public String note() {
        return here ? " All clients stood " + HERE + ": a region in a client’s name says nothing of where it was." : "";
    }

    /** Where all clients stood; empty where that was a region each. */
    public Optional<String> place() {
        return here ? Optional.of("from " + HERE) : Optional.empty();
    }

    /** The same as the beginning of a sentence that goes on with how long they take. */
    public String subject(WriteLatency writes) {
        if (!writes.led()) {
            return "writes from " + (here ? HERE : writes.client());
        }
        return here
                ? "writes from " + HERE + " to a leader in " + writes.leader()
                : writes.client().equals(writes.leader())
                        ? "writes beside the leader in " + writes.leader()
                        : writes.client() + "’s writes to a leader in " + writes.leader();
    }
}
