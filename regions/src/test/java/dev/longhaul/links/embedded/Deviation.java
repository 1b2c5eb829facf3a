package dev.longhaul.links.embedded;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Where the embedded server differs from Toxiproxy 2.12 on purpose, in the words of {@code docs/generated/toxiproxy-deviations.md}: the matter, what Toxiproxy does,
 * what ours does. Which of the two a server does is seen by one {@link Observation} and never taken from here.
 */
enum Deviation {

    SENSELESS_ATTRIBUTES(
            "Invalid attributes: a negative time or rate, a jitter of 2^63-1, or a slicer without a size",
            "Accepted",
            "Rejected with 400 and the valid range"),
    //
    SENSELESS_ATTRIBUTES_AT_WORK(
            "Traffic through a toxic that has invalid attributes",
            "The server crashes",
            "The toxic is never created, and other links keep working",
            "Not tested, because it crashes Toxiproxy"),
    //
    TOXICITY_OUT_OF_RANGE("A toxicity outside 0 to 1", "Accepted", "Rejected with 400"),
    //
    NO_LISTEN_ADDRESS("A proxy without a listen address", "Listens on all interfaces", "Listens on loopback"),
    //
    LOGGER("The `Logger` field of a proxy", "Present and empty", "Absent"),
    //
    LARGE_BODY("A request body larger than 1 MiB", "Accepted", "Rejected with 413"),
    //
    MANY_TOXICS("More than 64 toxics on one proxy", "Accepted", "Rejected with 400"),
    //
    MANY_PROXIES("More than 1,000 proxies on one server", "Accepted", "Rejected with 400"),
    //
    MANY_API_CONNECTIONS("More than 256 concurrent API connections", "Accepted", "Closed immediately"),
    //
    SILENT_UPSTREAM(
            "The upstream does not answer a connection attempt",
            "The attempt blocks the accept loop, so an API request to disable the proxy has to wait",
            "The attempt runs in the background for up to 10 s and blocks no API request"),
    //
    REFUSED_UPSTREAM(
            "The upstream refuses a connection",
            "The proxy accepts the client's connection and closes it immediately",
            "The proxy retries for about 1 s, then closes the client's connection"),
    //
    DIAL_WHILE_CUT(
            "A client connects during a partition (an upstream latency of 3,600,000 ms or more)",
            "The proxy connects upstream immediately",
            "The proxy connects upstream when the partition ends, unless the client has disconnected"),
    //
    HALF_CLOSE(
            "One side half-closes the connection",
            "Both directions close",
            "The half-close is forwarded, and the other direction stays open"),
    //
    RESET("One side sends RST", "The other side sees FIN", "The other side sees RST"),
    //
    END_UNDER_LATENCY(
            "One side closes an idle connection that has a latency toxic",
            "The proxy forwards the close without delay",
            "The proxy delays the close as it delays data"),
    //
    END_UNDER_CUT(
            "One side sends RST during a partition (a latency of 3,600,000 ms)",
            "The proxy closes the other side's connection immediately",
            "The proxy holds back the RST until the partition ends"),
    //
    END_UNDER_RATE_ZERO(
            "One side closes an idle connection whose bandwidth is limited to 0",
            "The proxy forwards the close immediately",
            "The proxy holds back the close"),
    //
    LATENCIES_IN_A_ROW(
            "Two latency toxics in series, with one message per millisecond",
            "The delays do not add up",
            "The delays add up"),
    //
    VOID_UPDATE(
            "A latency toxic is updated with unchanged values",
            "The chunk of data that the toxic is delaying is sent early",
            "Nothing changes"),
    //
    BANDWIDTH_UPDATE(
            "A bandwidth toxic is updated",
            "The chunk of data that the toxic is delaying is sent immediately",
            "All waiting data is sent at the new rate"),
    //
    REMOVAL_WHILE_STALLED(
            "A latency toxic is removed while it holds more data than the receiver accepts",
            "The proxy waits 5 s for the receiver to accept each chunk of data, then drops the chunk",
            "The proxy neither waits nor drops data"),
    //
    TIMEOUT_REMOVAL(
            "A timeout toxic is removed",
            "All connections close, including those that the toxic did not affect",
            "Only the affected connections close"),
    //
    RESET_REMOVAL(
            "A reset_peer toxic is removed during its timeout",
            "The API request waits for the timeout",
            "The connection is reset immediately"),
    //
    TOXICITY_OF_NEIGHBOURS(
            "A second toxic is added after a toxic that affects only some connections (toxicity below 1)",
            "The proxy chooses again, at random, which connections the toxic affects",
            "The toxic keeps affecting the same connections"),
    //
    TOXICITY_UPDATE(
            "A toxic's toxicity is set to 0 and then back to its previous value",
            "The proxy chooses again, at random, which connections the toxic affects",
            "The toxic keeps affecting the same connections"),
    //
    SEED(
            "The `-seed` flag",
            "No effect",
            "With the same seed, toxics affect the same connections",
            "Not tested, because the seed is set at startup");

    /** What a server was seen to do. */
    enum Shown {
        TOXIPROXYS,
        OURS;

        static Shown oursIf(boolean ours) {
            return ours ? OURS : TOXIPROXYS;
        }
    }

    /**
     * A method {@code static Shown name(ServerUnderTest)} that sees what a server does in one matter. It asserts all that belongs to either
     * behaviour: a server that shows neither fails.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface Observation {
        Deviation value();
    }

    private final String matter;
    private final String toxiproxys;
    private final String ours;
    private final String untried;

    Deviation(String matter, String toxiproxys, String ours) {
        this(matter, toxiproxys, ours, null);
    }

    Deviation(String matter, String toxiproxys, String ours, String untried) {
        this.matter = matter;
        this.toxiproxys = toxiproxys;
        this.ours = ours;
        this.untried = untried;
    }

    String matter() {
        return matter;
    }

    String words(Shown shown) {
        return shown == Shown.OURS ? ours : toxiproxys;
    }

    /** Why it cannot be seen on a Toxiproxy that runs; null where it can. */
    String untried() {
        return untried;
    }
}
