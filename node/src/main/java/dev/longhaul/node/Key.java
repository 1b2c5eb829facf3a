package dev.longhaul.node;

/** The settings of a node: flags {@code --name}, and keys {@code name} of the YAML file. */
enum Key {
    ID("id", "ID", "ID of this node. It must be listed in --peers, unless you use --join."),
    PEERS("peers", "ID=HOST:PORT,...",
            "All cluster members, with the addresses at which this node reaches them."),
    LISTEN("listen", "HOST:PORT",
            "Address to listen on for other members. Default: 127.0.0.1:(7081+ID)."),
    REST("rest", "HOST:PORT",
            "Address to listen on for clients (REST API). Default: 127.0.0.1:(8081+ID)."),
    ELECTION_TIMEOUT(
            "election-timeout", "MIN-MAX",
            "Election timeout range, in milliseconds or with a unit (1s-2s). Use 'adaptive' to derive it"
                    + " from the RTTs that the leader measures. Default: 800-1200."),
    HEARTBEAT("heartbeat", "MS",
            "Heartbeat interval in milliseconds. It must be less than the minimum election timeout."
                    + " Default: half of that minimum."),
    PROTECTION("protection",
            "LIST",
            "Protections against disruptive elections and stale leaders: all (default), none, or a"
                    + " comma-separated list of prevote, checkquorum and stickiness."),
    DATA_DIR(
            "data-dir", "DIR",
            "Directory for the log, vote and snapshots. Default: longhaul-data/node-ID."),
    FOLLOWER("follower",
            "MODE",
            "How a follower handles a client request: forward it to the leader (default), or redirect the"
                    + " client."),
    SEED(
            "seed", "NUMBER",
            "Seed for the randomized election timeouts. Default: random."),
    FAULT_INJECTION(
            "fault-injection", "MODE",
            "on or off (default). When on, any REST client can inject clock and disk faults through"
                    + " /faults. For tests only."),
    SEGMENT_BYTES(
            "segment-bytes", "BYTES",
            "Size of a log segment file. A log is compacted when it exceeds both this size and a quarter of the"
                    + " latest snapshot. Default:"
                    + " 16777216."),
    PREFERRED_LEADERS(
            "preferred-leaders",
            "ID,...",
            "Nodes that should be leader. Any other leader transfers leadership to one of them that is up"
                    + " to date. Use the same list on every node. Default: none."),
    ON_STOP(
            "on-stop",
            "MODE",
            "What a leader does on shutdown: transfer (default) hands over leadership first; leave stops"
                    + " without a handover."),
    READS(
            "reads",
            "KIND",
            "How reads are kept linearizable: log (default), index, lease or follower. Set lease on all"
                    + " nodes or on none."),
    SESSION_TIMEOUT(
            "session-timeout",
            "MS",
            "Idle time in milliseconds after which a client session is closed. Default: 600000."),
    JOIN(
            "join",
            "HOST:PORT",
            "Join an existing cluster through the REST address of one of its members. Use this flag"
                    + " instead of --peers."),
    ROLE(
            "role",
            "KIND",
            "Role of a joining node: voter (default), learner (replicates all data but does not count"
                    + " toward a quorum) or witness (votes but does not serve clients)."),
    LEARNERS(
            "learners",
            "ID,...",
            "Members of --peers that start as learners. Use the same list on every node. Default: none."),
    WITNESSES(
            "witnesses",
            "ID,...",
            "Members of --peers that start as witnesses. Use the same list on every node. Default: none."),
    ELECTION_TIMER(
            "election-timer",
            "RULE",
            "How a follower's election timer works. With reset (default), every message from the leader"
                    + " restarts the timer. With last-contact, as in OpenBao, Vault and Consul, messages do not"
                    + " restart it: when it expires, the follower starts an election unless it heard from the"
                    + " leader within the minimum election timeout. A last-contact leader steps down after half that"
                    + " time without a quorum, and its heartbeat interval is at most a fifth of that time."),
    PROTOCOL(
            "protocol",
            "NAME",
            "Consensus protocol: raft (default) or paxos (leaderless). Use the same protocol on every"
                    + " node."),
    CONFLICTS(
            "conflicts",
            "MODE",
            "Paxos only. How to write a key that another node wrote last: hand-on (default) forwards the"
                    + " write to that node; race proposes it directly.");

    private final String text;
    private final String label;
    private final String meaning;

    Key(String text, String label, String meaning) {
        this.text = text;
        this.label = label;
        this.meaning = meaning;
    }

    String text() {
        return text;
    }

    String label() {
        return label;
    }

    String meaning() {
        return meaning;
    }

    /** The key of this name, or null. */
    static Key named(String text) {
        for (Key key : values()) {
            if (key.text.equals(text)) {
                return key;
            }
        }
        return null;
    }
}
