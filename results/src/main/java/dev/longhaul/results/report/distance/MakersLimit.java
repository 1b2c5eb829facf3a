package dev.longhaul.results.report.distance;

import dev.longhaul.results.record.Cell;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The longest round trip that a maker names for a product.
 *
 * @param roundTrip ms
 * @param label in the picture
 * @param words a sentence that says whose limit it is, and of what
 * @param source where it is written
 * @param link to that
 */
@API(status = API.Status.INTERNAL)
public record MakersLimit(double roundTrip, String label, String words, String source, String link) {
    private static final double VAULT = 8;
    /** Of etcd: an election timeout has room for so many round trips. */
    private static final double ROUND_TRIPS = 10;
    private static final double MILLISECOND = 1e6;

    /** Empty where none is known. */
    public static Optional<MakersLimit> of(Cell cell) {
        if (cell.system().equals("etcd")) {
            double most = cell.timeouts().min() / MILLISECOND / ROUND_TRIPS;
            return Optional.of(new MakersLimit(most, "etcd’s guide",
                    "etcd’s guide asks for an election timeout of at least ten round trips: this one is for regions up to "
                            + RoundTripWords.milliseconds(most) + " apart, "
                            + "and farther ones want a longer one.",
                    "etcd, Tuning", "https://etcd.io/docs/v3.6/tuning/"));
        }
        boolean vault = cell.system().equals("vault");
        if (!vault && !cell.system().startsWith("openbao")) {
            return Optional.empty();
        }
        return Optional.of(new MakersLimit(VAULT, vault ? "HashiCorp’s limit" : "HashiCorp’s limit for Vault",
                "HashiCorp wants less than 8 ms between the zones of a Vault cluster, and none that spans regions"
                        + (vault ? "." : "; OpenBao descends from Vault, and no limit of its own is known to us."),
                "HashiCorp, Vault with Integrated Storage Reference Architecture",
                "https://learn.hashicorp.com/vault/operations/raft-reference-architecture"));
    }
}
