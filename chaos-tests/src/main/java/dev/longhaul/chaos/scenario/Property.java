package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.text.Aliases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * One property of a run. Parsing, flags and help all read this list.
 *
 * @param name the released name
 * @param label the placeholder for its value in help; empty for a switch that needs no value
 * @param byDefault the default value; "none" and "random" describe a property that is not set
 * @param group the heading under which help lists it
 */
@API(status = API.Status.INTERNAL)
public record Property(String name, String label, String byDefault, String group, String description) {
    /** The property that asks for one line per trial. */
    public static final String VERBOSE = "verbose";

    private static final String TABLE = """
            # What to test
            regions | NAMES | single-zone,three-az,us-eu-ap | Topologies to test: names from 'longhaul topologies', or \
            YAML files.
            sites | SITES | none | Cloud regions to test in place of --regions, as CLOUD:REGION with one entry for \
            each node, such as aws:eu-west-1,aws:eu-west-1,gcp:europe-west4. 'longhaul topologies --sites' lists them.
            systems | NAMES | longhaul | Systems to test: names from 'longhaul systems', or descriptor files. Products \
            need containers. A simulated run imitates only their election timers.
            options | NAMES | none | Deployments to compare: names, YAML files or 'all'. A deployment is a system with \
            specific settings and a specific placement of its nodes.
            installation | FILE | none | A YAML file that describes a running cluster to test.
            timeouts | RANGES | 50-100,150-300,800-1200 | Election timeouts in ms, as MIN-MAX or MIN-MAX/HEARTBEAT, or \
            'adaptive', or 'default'. If you test third-party products and omit this option, each system uses its own \
            default timeouts.
            # Faults and trials
            faults | NAMES | cold-start,kill,cut-off,one-way,bridge | Faults to inject: names, 'each', 'random' or \
            schedule files.
            suites | NAMES | ElectionFrequency,TimeToLeader,SplitBrain,WriteLatency,Safety | What to measure. Besides \
            the default suites, you can choose RegionLoss and Revocation.
            trials | N | 10 | Number of trials for each kind of leader failure in each configuration. With third-party \
            products, the default is 6. If you set --trials, the run has no time limit unless you also set --budget.
            budget | TIME | 290s | Time limit for all trials together. With third-party products, the default is 10m. \
            Trials that do not fit in the time limit are skipped.
            for | TIME | 30m | Duration of 'longhaul chaos'. Only 'longhaul chaos' accepts this property.
            seed | N | random | Seed for every random choice. Each run prints its seed.
            twin | MODE | on | Whether to simulate each configuration after the real trials: on, month or off. 'on' \
            simulates 4 days without faults, and 'month' simulates 30.
            # Clients
            workload | NAME | mixed | The operations that clients send during fault trials.
            load | on/off | on | With 'off', clients send no requests during a leader failure.
            client.rate | N | 20 | Requests per second from each client, 0.1 to 1000.
            client.keys | N | 4 | Number of keys that all clients share, 1 to 1000. With 'own', each region has its \
            own keys.
            client.timeout | TIME | 2s | How long a client waits for a response, at most 60s.
            # Objectives
            objective.timeToLeader | TIME | none | Fails the run if a median time to leader exceeds this time.
            objective.timeToFirstWrite | TIME | none | Fails the run if the time to first write after a leader failure \
            exceeds this time. Longhaul checks the p99 of all trials, or the slowest trial if there are fewer than 299 \
            trials.
            objective.spuriousPerDay | N | none | Fails the run if there are more than N spurious elections per day.
            objective.writeFactor | N | none | Fails the run if write latency exceeds N times the minimum that the \
            RTTs allow.
            objective.rto | TIME | 60s | Recovery time objective: the longest acceptable downtime when products are \
            compared.
            objective.rpo | TIME | 0 | Recovery point objective: how much acknowledged data a product may lose, \
            measured in time. For example, 5s allows the loss of 5 seconds' worth of writes.
            objective.revocation | TIME | 30s | How long a revoked token or a replaced secret may still be accepted.
            objective.enforce | on/off | off | With 'on', the run fails if a product exceeds objective.rto, \
            objective.rpo or objective.revocation.
            # Built-in node
            protection | NAMES | all | Raft extensions that protect against spurious elections and stale leaders: all, \
            none, or a list of prevote, checkquorum and stickiness.
            node.reads | MODE | log | How nodes serve reads: log, index, lease or follower.
            node.election-timer | MODE | reset | With 'reset', each heartbeat restarts a follower's election timer. \
            With 'last-contact', a follower checks for a recent heartbeat only when its timer expires, as in OpenBao, \
            Vault and Consul, and a leader without a quorum steps down after half the minimum timeout.
            node.timeouts | LIST | none | Election timeouts of individual nodes, as ID:MIN-MAX/HEARTBEAT in ms, such \
            as 0:1000-2000/100. Node IDs start at 0.
            node.preferred-leaders | IDS | none | IDs of the nodes that should be leader, such as 0,1.
            node.segment-bytes | N | 16777216 | Size of a log segment in bytes.
            # Backend
            cluster | NAME | auto | Where nodes run: containers, processes or simulated. 'auto' uses containers if it \
            can, then processes, then the simulation.
            links | NAME | toxiproxy | The proxy between containers: toxiproxy, longhaul or none. With third-party \
            products or packet loss in percent, the default is 'longhaul', the embedded proxy.
            image.node | IMAGE | longhaul/node | Image of the built-in node. Longhaul builds the default image itself.
            image.toxiproxy | IMAGE | %s | Image of Toxiproxy.
            image.jre | IMAGE | %s | Base image for the built-in node and the embedded proxy.
            # Output
            verbose | | off | Prints one line per trial.
            add | DIR | none | Includes the trials of the earlier run in DIR in this run's results.
            documented | FILE | none | A YAML file of figures from vendors' documentation, to show beside the measured \
            products in decision.html.
            """.formatted(ImageNames.TOXIPROXY, ImageNames.JRE);

    /** Every property, in the order of the help text. */
    public static final List<Property> ALL = parse();
    private static final List<String> NAMES = ALL.stream().map(Property::name).toList();

    private static List<Property> parse() {
        List<Property> all = new ArrayList<>();
        String group = "";
        for (String row : TABLE.lines().toList()) {
            if (row.startsWith("# ")) {
                group = row.substring(2);
            } else {
                String[] cells = row.split(" *\\| *");
                all.add(new Property(cells[0], cells[1], cells[2], group, cells[3]));
            }
        }
        return List.copyOf(all);
    }

    /** The released names of all properties. */
    public static List<String> names() {
        return NAMES;
    }

    /** The released name for a name that may be an alias. */
    public static String released(String name) {
        return Aliases.NAMES.resolve(name, NAMES);
    }

    /**
     * The same properties under their released names.
     *
     * @throws BadChoice if two names of one property have different values
     */
    public static Map<String, String> released(Map<String, String> given) {
        Map<String, String> values = new TreeMap<>();
        Map<String, String> spellings = new TreeMap<>();
        given.forEach((spelling, value) -> {
            String name = released(spelling);
            String other = values.put(name, value);
            String otherSpelling = spellings.put(name, spelling);
            if (other != null && !other.strip().equals(value.strip())) {
                throw new BadChoice(spelling, value, "conflicts with -D" + otherSpelling + "=" + other
                        + ". Both names set the same property, so remove one of them.");
            }
        });
        return values;
    }

    /** The properties with these names. */
    public static List<Property> only(Collection<String> names) {
        return ALL.stream().filter(property -> names.contains(property.name)).toList();
    }

    /** The properties with the defaults of {@code longhaul decision}. */
    public static List<Property> ofDecision() {
        return withDefaults(PropertyWords.DECISION).stream().filter(property -> !property.name.equals("for")).toList();
    }

    /** The properties that {@code longhaul chaos} uses, with its defaults. */
    public static List<Property> ofChaos() {
        List<String> unused = List.of("systems", "options", "installation", "suites", "trials", "budget", "load", "add",
                "documented");
        return withDefaults(Map.of("faults", "random", "twin", "off")).stream()
                .filter(property -> !unused.contains(property.name)).toList();
    }

    private static List<Property> withDefaults(Map<String, String> defaults) {
        return ALL.stream().map(property -> property.withDefault(defaults.getOrDefault(property.name,
                property.byDefault))).toList();
    }

    /** This property with another default. */
    public Property withDefault(String value) {
        return new Property(name, label, value, group, description);
    }

    /** Every name of this property; the first is the one that documentation uses. */
    public List<String> spellings() {
        List<String> spellings = new ArrayList<>(List.of(Aliases.NAMES.preferred(name, NAMES), name));
        spellings.addAll(Aliases.NAMES.of(name, NAMES));
        return spellings.stream().distinct().toList();
    }

    /** The default in the words that documentation uses. */
    public String shownDefault() {
        return String.join(",", Choices.preferred(List.of(byDefault.split(","))));
    }
}
