package dev.longhaul.node;

import dev.longhaul.paxos.Options.OnConflict;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import dev.longhaul.text.Durations;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns settings, wherever they were written, into a {@link NodeConfig}; refuses what cannot be right. */
final class ConfigReader {
    /** What else people write for on and off. */
    private static final Map<String, String> SWITCH = Map.of("yes", "on", "true", "on", "no", "off", "false", "off");
    /** Settings that mean nothing without a leader, a log or sessions. */
    private static final Set<Key> OF_RAFT = EnumSet.of(Key.ELECTION_TIMEOUT, Key.HEARTBEAT, Key.PROTECTION,
            Key.FOLLOWER, Key.PREFERRED_LEADERS, Key.ON_STOP, Key.READS, Key.SESSION_TIMEOUT, Key.JOIN, Key.ROLE,
            Key.LEARNERS, Key.WITNESSES, Key.ELECTION_TIMER);
    private static final Set<Key> OF_PAXOS = EnumSet.of(Key.CONFLICTS);
    static final List<String> PROTECTIONS = List.of("prevote", "checkquorum", "stickiness");

    private static final String DEFAULT_PEERS = "0=127.0.0.1:7081,1=127.0.0.1:7082,2=127.0.0.1:7083";
    private static final int MAX_MEMBERS = 31;
    static final int MAX_ID = 999;
    private static final String ADAPTIVE = "adaptive";
    /** Until the leader has measured its links; the same for all nodes that follow them, so that they understand each other. */
    private static final long ADAPTIVE_MIN = 1_000_000_000;
    private static final long ADAPTIVE_HEARTBEAT = 100_000_000;
    private static final BigDecimal LONGEST_MS = BigDecimal.valueOf(3_600_000);
    /** Most bytes of commands in a message, and of a snapshot's part: some of its blocks. */
    static final int MAX_APPEND_BYTES = 4 * SnapshotWriter.BLOCK;
    private static final long LONGEST_SEGMENT = 1 << 30;
    private static final int MAX_IN_FLIGHT = 64;

    private final Map<Key, GivenValue> given;

    ConfigReader(Map<Key, GivenValue> given) {
        this.given = given;
    }

    NodeConfig toConfig() {
        Optional<OnConflict> paxos = paxos();
        boolean joins = given.containsKey(Key.JOIN);
        SortedMap<ServerId, Address> peers = joins ? new TreeMap<>() : peers();
        ServerId id = id(peers);
        InitialRoles roles = InitialRoles.read(given, peers.keySet());
        long[] timeout = electionTimeout();
        long heartbeat = heartbeat(timeout[0]);
        List<String> protection = protection();
        Options options = new Options(timeout[0], timeout[1], heartbeat, protection.contains("prevote"),
                protection.contains("checkquorum"), protection.contains("stickiness"), MAX_APPEND_BYTES, MAX_IN_FLIGHT,
                preferredLeaders(peers, roles), lease(timeout[0], protection), electionTimer(), isAdaptive());
        return new NodeConfig(id, peers, listener(Key.LISTEN, 7081 + id.value()), listener(Key.REST, 8081 + id.value()),
                options, protection, dataDir(id), oneOf(Key.FOLLOWER, "forward", "redirect").equals("redirect"), seed(),
                oneOf(Key.FAULT_INJECTION, "off", "on").equals("on"), segmentBytes(),
                oneOf(Key.ON_STOP, "transfer", "leave").equals("transfer"), reads(), sessionTimeout(),
                roles.checksum(Peers.clusterChecksum(paxos.isPresent(), peers.keySet())), join(), role(), paxos, roles);
    }

    private Optional<OnConflict> paxos() {
        boolean isPaxos = oneOf(Key.PROTOCOL, "raft", "paxos").equals("paxos");
        for (Key key : isPaxos ? OF_RAFT : OF_PAXOS) {
            if (given.containsKey(key)) {
                throw given.get(key).bad("not supported with --protocol " + (isPaxos ? "paxos" : "raft"),
                        "Remove this setting, or use --protocol " + (isPaxos ? "raft." : "paxos."));
            }
        }
        return isPaxos
                ? Optional.of(oneOf(Key.CONFLICTS, text(OnConflict.HAND_ON), text(OnConflict.RACE))
                        .equals(text(OnConflict.RACE)) ? OnConflict.RACE : OnConflict.HAND_ON)
                : Optional.empty();
    }

    /** As it is written. */
    static String text(OnConflict mode) {
        return mode == OnConflict.RACE ? "race" : "hand-on";
    }

    private GivenValue get(Key key, String otherwise) {
        GivenValue setting = given.get(key);
        return setting != null ? setting : new GivenValue("--" + key.text(), otherwise);
    }

    private ServerId id(SortedMap<ServerId, Address> peers) {
        GivenValue setting = given.get(Key.ID);
        if (setting == null) {
            throw new BadConfig("the node ID is missing. Pass one of " + peers.keySet()
                    + " as the first argument, or set 'id' in the configuration file.");
        }
        ServerId id = memberId(setting, setting.value());
        if (!given.containsKey(Key.JOIN) && !peers.containsKey(id)) {
            throw setting.bad("this node is not listed in --peers", "Use one of " + peers.keySet() + ", or add"
                    + " it to --peers.");
        }
        return id;
    }

    static ServerId memberId(GivenValue setting, String text) {
        if (!text.matches("[0-9]{1,3}")) {
            throw setting.bad("invalid node ID '" + text + "'", "Use an integer from 0 to " + MAX_ID + ".");
        }
        return new ServerId(Integer.parseInt(text));
    }

    private SortedMap<ServerId, Address> peers() {
        GivenValue setting = get(Key.PEERS, DEFAULT_PEERS);
        SortedMap<ServerId, Address> peers = new TreeMap<>();
        for (String part : words(setting.value())) {
            int equals = part.indexOf('=');
            Address address = equals < 0 ? null : Address.parse(part.substring(equals + 1).strip());
            if (address == null || address.port() == 0) {
                throw setting.bad("'" + part + "' is not ID=HOST:PORT",
                        "Example: " + DEFAULT_PEERS);
            }
            ServerId id = memberId(setting, part.substring(0, equals).strip());
            if (peers.put(id, address) != null) {
                throw setting.bad("node " + id + " is listed twice", "List each member once.");
            }
        }
        if (peers.size() > MAX_MEMBERS) {
            throw setting.bad(peers.size() + " members are too many", "List at most " + MAX_MEMBERS + ".");
        }
        return peers;
    }

    private List<ServerId> preferredLeaders(SortedMap<ServerId, Address> peers, InitialRoles roles) {
        GivenValue setting = given.get(Key.PREFERRED_LEADERS);
        if (setting == null) {
            return List.of();
        }
        List<ServerId> leaders = new ArrayList<>();
        for (String part : words(setting.value())) {
            ServerId leader = memberId(setting, part);
            if (!peers.isEmpty() && !peers.containsKey(leader) || leaders.contains(leader)) {
                throw setting.bad(
                        "node " + leader + (leaders.contains(leader) ? " is listed twice" : " is not a member"),
                        "Choose from " + peers.keySet() + ", and list each node once.");
            }
            if (roles.of(leader) != Configuration.Kind.VOTER) {
                throw setting.bad("node " + leader + " is a " + roles.of(leader).text(), "List only voters.");
            }
            leaders.add(leader);
        }
        return leaders;
    }

    /** What stands between the commas of a list, in brackets or not. */
    static List<String> words(String text) {
        String list = text.strip();
        boolean brackets = list.length() > 1 && list.startsWith("[") && list.endsWith("]");
        String inside = brackets ? list.substring(1, list.length() - 1) : list;
        return Arrays.stream(inside.split(",", -1)).map(String::strip).toList();
    }

    private Address listener(Key key, int defaultPort) {
        GivenValue setting = get(key, "127.0.0.1:" + defaultPort);
        Address address = Address.parse(setting.value());
        if (address == null) {
            throw setting.bad("invalid address",
                    "Use HOST:PORT, such as 127.0.0.1:" + defaultPort + ". Port 0 selects any free port.");
        }
        return address;
    }

    private boolean isAdaptive() {
        return get(Key.ELECTION_TIMEOUT, "").value().strip().equalsIgnoreCase(ADAPTIVE);
    }

    private ElectionTimer electionTimer() {
        ElectionTimer timer = ElectionTimer
                .named(oneOf(Key.ELECTION_TIMER, ElectionTimer.texts().toArray(String[]::new)));
        if (isAdaptive() && timer != ElectionTimer.RESET) {
            throw notWithAdaptive(Key.ELECTION_TIMER);
        }
        return timer;
    }

    private BadConfig notWithAdaptive(Key key) {
        return given.get(key).bad("not supported with --" + Key.ELECTION_TIMEOUT.text() + " " + ADAPTIVE,
                "Remove this setting, or use a fixed election timeout such as 800-1200.");
    }

    private long[] electionTimeout() {
        if (isAdaptive()) {
            return new long[]{ADAPTIVE_MIN, 2 * ADAPTIVE_MIN};
        }
        GivenValue setting = get(Key.ELECTION_TIMEOUT, "800-1200");
        List<String> ends = range(setting);
        long min = nanos(setting, Durations.withUnitOf(ends.get(1), ends.get(0)));
        long max = nanos(setting, ends.get(1));
        if (max < min) {
            throw setting.bad("the maximum is less than the minimum", "Did you mean " + ms(max) + "-" + ms(min) + "?");
        }
        return new long[]{min, max};
    }

    private static List<String> range(GivenValue setting) {
        List<String> ends;
        try {
            ends = Durations.ends(setting.value());
        } catch (IllegalArgumentException invalid) {
            ends = List.of();
        }
        if (ends.size() != 2) {
            throw setting.bad("invalid range", "Use MIN-MAX in milliseconds, such as 800-1200, or " + ADAPTIVE + ".");
        }
        return ends;
    }

    private long heartbeat(long electionTimeoutMin) {
        GivenValue setting = given.get(Key.HEARTBEAT);
        if (isAdaptive()) {
            if (setting != null) {
                throw notWithAdaptive(Key.HEARTBEAT);
            }
            return ADAPTIVE_HEARTBEAT;
        }
        if (setting == null) {
            return electionTimeoutMin / 2;
        }
        long heartbeat = nanos(setting, setting.value().strip());
        if (heartbeat >= electionTimeoutMin) {
            throw setting.bad(
                    "the heartbeat interval must be shorter than the minimum election timeout of "
                            + ms(electionTimeoutMin) + " ms",
                    "Use a smaller value, such as " + ms(electionTimeoutMin / 2) + ".");
        }
        return heartbeat;
    }

    private Optional<Address> join() {
        GivenValue setting = given.get(Key.JOIN);
        if (setting == null) {
            return Optional.empty();
        }
        Address address = Address.parse(setting.value().strip());
        if (address == null || given.containsKey(Key.PEERS)) {
            throw setting.bad(address == null ? "invalid address" : "cannot be combined with --peers",
                    "Pass the REST address of a running member, such as 127.0.0.1:8081, and omit --peers.");
        }
        GivenValue listen = given.get(Key.LISTEN);
        if (listen != null && listen.value().strip().matches("0\\.0\\.0\\.0:.*|\\[::\\]:.*")) {
            throw listen.bad("other members cannot connect to a wildcard address",
                    "With --join, use the host name or IP address at which they reach this node.");
        }
        return Optional.of(address);
    }

    private Configuration.Kind role() {
        GivenValue setting = get(Key.ROLE, "voter");
        if (given.containsKey(Key.ROLE) && !given.containsKey(Key.JOIN)) {
            throw setting.bad("this setting applies only to a node that joins a cluster",
                    "Add --join HOST:PORT, or remove --role. For a member of --peers, use --learners or --witnesses.");
        }
        return Configuration.Kind.named(oneOf(Key.ROLE, "voter", "learner", "witness"));
    }

    private long sessionTimeout() {
        GivenValue setting = get(Key.SESSION_TIMEOUT, "600000");
        return nanos(setting, setting.value().strip());
    }

    private static long nanos(GivenValue setting, String text) {
        BigDecimal value;
        try {
            value = BigDecimal.valueOf(Durations.nanos(text, "ms"), 6);
        } catch (IllegalArgumentException invalid) {
            throw setting.bad("invalid duration '" + text + "'", "Use a number of milliseconds, such as 150 or 0.5.");
        }
        if (value.compareTo(LONGEST_MS) > 0 || value.signum() == 0) {
            throw setting.bad("'" + text + "' is out of range",
                    "Use a value above 0 and at most " + LONGEST_MS + " ms.");
        }
        if (NumberText.thousands(text).isPresent()) {
            System.err.println("longhaul-node: " + setting.where() + " " + setting.value() + ": '" + text
                    + "' is read as " + value.stripTrailingZeros().toPlainString() + " ms. If the point is a"
                    + " thousands separator, remove it.");
        }
        return value.movePointRight(6).longValueExact();
    }

    /** Milliseconds as a person writes them: 400, 0.5. */
    static String ms(long nanos) {
        return BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString();
    }

    private List<String> protection() {
        GivenValue setting = get(Key.PROTECTION, "all");
        List<String> wanted = words(setting.value().toLowerCase(Locale.ROOT));
        if (wanted.equals(List.of("all"))) {
            return PROTECTIONS;
        }
        if (wanted.equals(List.of("none")) || wanted.equals(List.of("")) && setting.value().contains("[")) {
            return List.of();
        }
        for (String name : wanted) {
            if (!PROTECTIONS.contains(name)) {
                List<String> choices = new ArrayList<>(PROTECTIONS);
                choices.addAll(List.of("all", "none"));
                throw setting.bad("unknown protection '" + name + "'", "Did you mean " + Nearest.of(name, choices)
                        + "? Use all, none, or a list of prevote, checkquorum and stickiness.");
            }
        }
        return PROTECTIONS.stream().filter(wanted::contains).toList();
    }

    private long segmentBytes() {
        GivenValue setting = get(Key.SEGMENT_BYTES, Long.toString(FileStorage.SEGMENT_BYTES));
        String text = setting.value().strip();
        long bytes = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
        if (bytes < SnapshotWriter.BLOCK || bytes > LONGEST_SEGMENT) {
            throw setting.bad("invalid size",
                    "Use a number of bytes from " + SnapshotWriter.BLOCK + " to " + LONGEST_SEGMENT + ", such as "
                            + FileStorage.SEGMENT_BYTES + ".");
        }
        return bytes;
    }

    Path dataDir(ServerId id) {
        GivenValue setting = get(Key.DATA_DIR, "longhaul-data/node-" + id);
        if (!setting.value().isBlank()) {
            return setting.path();
        }
        throw setting.bad("the path is empty", "Use a directory such as longhaul-data/node-" + id + ".");
    }

    private ReadKind reads() {
        List<String> names = Arrays.stream(ReadKind.values()).map(ReadKind::text).toList();
        return ReadKind.values()[names.indexOf(oneOf(Key.READS, names.toArray(String[]::new)))];
    }

    private long lease(long electionTimeoutMin, List<String> protection) {
        if (reads() != ReadKind.LEASE) {
            return 0;
        }
        if (isAdaptive()) {
            throw notWithAdaptive(Key.READS);
        }
        if (!protection.contains("stickiness")) {
            throw given.get(Key.READS).bad("lease reads require leader stickiness",
                    "Add stickiness to --protection, or use --reads index.");
        }
        return electionTimeoutMin / 10 * 9;
    }

    /** The value of a setting that has a few; the first is the default. */
    private String oneOf(Key key, String... choices) {
        GivenValue setting = get(key, choices[0]);
        String word = setting.value().strip().toLowerCase(Locale.ROOT);
        String value = List.of(choices).contains("off") ? SWITCH.getOrDefault(word, word) : word;
        if (!List.of(choices).contains(value)) {
            int last = choices.length - 1;
            throw setting.bad("unknown value", "Did you mean " + Nearest.of(setting.value(), List.of(choices))
                    + "? Valid values: " + String.join(", ", Arrays.copyOf(choices, last)) + " and " + choices[last]
                    + ".");
        }
        return value;
    }

    private long seed() {
        GivenValue setting = given.get(Key.SEED);
        if (setting == null) {
            // Any number will do; SecureRandom would take a tenth of the time a start has.
            return new SplitMix64(System.nanoTime(), (int) ProcessHandle.current().pid()).nextLong(Long.MAX_VALUE);
        }
        try {
            return Long.parseLong(setting.value().strip());
        } catch (NumberFormatException e) {
            throw setting.bad("invalid seed", "Use a 64-bit integer, such as 42.");
        }
    }
}
