package dev.longhaul.results.record;

/**
 * One request that Longhaul sends to measure the service, independently of the workload. A probe writes its key as the
 * value. Times are nanoseconds since the run's origin.
 *
 * @param t when the request was due
 * @param client the client's region
 * @param newConnection whether the request had to open a connection
 * @param node the node that was asked last; -1 if the client found none to ask
 * @param value what an update wrote, or what a read of its key or a {@link Result#CORRUPTED} read-back returned
 * @param reason why the request failed: a status, or a word such as "timeout". It never has text of the response.
 */
public record Probe(long t, String cluster, String trial, String client, Kind kind, String key, boolean newConnection,
        Result result, long end, int node, String value, String reason) implements RunLine {
    /** The process of every {@link #request()}. No client of a workload has it. */
    public static final int PROCESS = -1;
    /** A region sends each {@link Kind#occasional() occasional} probe once in this many intervals. */
    public static final int CYCLE = 5;
    /** The reason of a request that got no response in time. */
    public static final String TIMEOUT = "timeout";
    /** The reason of a request that a proxy answered itself. A plain "503" may also be a server's. */
    public static final String NO_SERVER = "503 (proxy)";
    /** The reason of an old secret's read that found nothing. */
    public static final String NOT_FOUND = "not found";
    /** The reason of an old secret's read that found something else. */
    public static final String WRONG_VALUE = "wrong value";

    /** The reason of a read-back that missed its key while two regions each missed the other's writes. */
    public static final String DIVERGED = "diverged";

    /** What the request is for. */
    public enum Kind {
        /** The only write of its key. */
        WRITE,
        /** A write after the cluster has received its limit of keys. It is not read back. */
        OVERWRITE,
        /** Succeeds whether or not the key exists. */
        READ,
        /** Verifies an acknowledged write or delete. Only the conclusion is recorded, not each attempt. */
        READ_BACK,
        /** Removes a key that was written only for this purpose. Its read-back must not find the key. */
        DELETE,
        /** Reads a secret from before the cluster's first fault, and succeeds only with its value. */
        OLD_READ,
        /** Replaces the value of an existing key. */
        UPDATE,
        /** Logs in, and discards the token. */
        LOGIN,
        /** A login of the workload. It has a latency, but is part of no outage. */
        LOAD_LOGIN,
        /** Logs in because the system has rejected the clients' token. The reason is the status of that rejection. */
        SESSION,
        /** Checks an endpoint or a recovery, or prepares a delete. It is part of no figure. */
        CHECK,
        /** The only write of its key, sent to a partitioned leader whoever leads by then. */
        OLD_LEADER_WRITE,
        /** Asks that node for a key. The reason is "not found" if a linearizable read missed it. */
        OLD_LEADER_READ;

        /** Returns the kind that stands for all probes whose outages are found together with this one's. */
        public Kind series() {
            return this == OVERWRITE ? WRITE : this == OLD_READ ? READ : this;
        }

        /** Returns whether such probes have a downtime, but at a coarser resolution than writes and reads. */
        public boolean occasional() {
            return this == UPDATE || this == DELETE || this == LOGIN;
        }

        /** Returns whether such probes count toward write downtime. */
        public boolean changesData() {
            return series() == WRITE || this == UPDATE || this == DELETE;
        }

        /** Returns whether such probes stay with a partitioned leader. They measure split-brain, and no downtime. */
        public boolean staysWithOldLeader() {
            return this == OLD_LEADER_WRITE || this == OLD_LEADER_READ;
        }
    }

    /** How it ended. */
    public enum Result {
        /** The system answered. A read-back found the value. */
        OK,
        /** An error, a timeout, or no node to ask. A read-back was inconclusive. */
        FAILED,
        /** Not sent, because Longhaul's client could not keep up. */
        SKIPPED,
        /** A read-back missed the value at first, and found it later. */
        LAGGED,
        /** A read-back did not find the value, although reads had converged. */
        MISSING,
        /** A read-back kept returning a value that nobody had written, although other keys were readable. */
        CORRUPTED,
        /** A read-back kept finding a deleted key, although reads had converged. */
        RETURNED,
        /** A read-back kept getting errors, although newer keys were readable at the same node. */
        UNREADABLE,
        /** The system no longer accepts the login's credential. That is no outage, and ends the login probes. */
        REFUSED
    }

    public Probe(long t, String cluster, String trial, String client, Kind kind, String key, boolean newConnection,
            Result result, long end, int node) {
        this(t, cluster, trial, client, kind, key, newConnection, result, end, node, "", "");
    }

    /** Returns this probe with its outcome. */
    public Probe ended(Result how, long when, int at, String why) {
        return new Probe(t, cluster, trial, client, kind, key, newConnection, how, when, at, value, why);
    }

    public Probe withValue(String text) {
        return new Probe(t, cluster, trial, client, kind, key, newConnection, result, end, node, text, reason);
    }

    public boolean writes() {
        return kind == Kind.WRITE || kind == Kind.OVERWRITE;
    }

    /** Returns whether this probe shows if the service was available. */
    public boolean measuresService() {
        return periodic() && result != Result.SKIPPED;
    }

    /** Returns whether this is one of the writes and reads that each region sends in every interval. */
    public boolean periodic() {
        return kind.series() == Kind.WRITE || kind.series() == Kind.READ;
    }

    /** Returns this probe in the form that measurements and violations share with the workload's requests. */
    public Operation request() {
        boolean writesItsKey = writes() || kind == Kind.OLD_LEADER_WRITE;
        String op = kind == Kind.DELETE ? "delete" : kind.changesData() || writesItsKey ? "put" : "get";
        return new Operation(t, cluster, trial, client, PROCESS, op, key,
                writesItsKey || result == Result.RETURNED ? key : value,
                result == Result.FAILED ? Operation.Outcome.UNKNOWN : Operation.Outcome.OK, t, end, node, 0, 0,
                RunEvent.NO_LEADER);
    }
}
