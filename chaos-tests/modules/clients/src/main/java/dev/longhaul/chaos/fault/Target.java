package dev.longhaul.chaos.fault;

import dev.longhaul.results.record.ServiceInstance;
import java.util.Optional;

/** Whom a fault is aimed at: nodes or clients, or a role that is resolved to them at the moment of injection. */
public sealed interface Target {
    /** Whoever leads: the recognised leader, else the node in role Leader of the highest term. */
    Target LEADER = new Leader();
    /** A running node that does not lead, drawn from the cluster's random streams. */
    Target FOLLOWER = new Follower();
    /** Every node. */
    Target ALL = new All();

    /** The node with this id. */
    static Target node(int id) {
        return new Node(id);
    }

    /**
     * A descriptor's supporting process, such as {@code etcd} with all its instances, or the one instance {@code etcd-2}.
     * Kills, pauses and faults on all links of a target accept it.
     */
    static Target service(String name) {
        return new Service(name);
    }

    /** The target that selects exactly this process. */
    static Target of(ServiceInstance instance) {
        return instance.isSupporting() ? service(instance.name()) : node(instance.node().getAsInt());
    }

    /**
     * Every link between two sites, in both directions, including the links of their clients. A site may have only
     * clients. Partitions and link faults accept this target.
     */
    static Target between(String first, String second) {
        return new Between(first, second, false);
    }

    /** Like {@link #between}, but only the traffic from one site to the other. */
    static Target oneWay(String from, String to) {
        return new Between(from, to, true);
    }

    /**
     * The target of a text, as {@link #text()} writes it; {@code follower} as well.
     *
     * @return empty if there is no such target
     */
    static Optional<Target> parse(String text) {
        return switch (text) {
            case "leader" -> Optional.of(LEADER);
            case "follower", "a follower" -> Optional.of(FOLLOWER);
            case "minority" -> Optional.of(new Minority());
            case "majority" -> Optional.of(new Majority());
            case "all" -> Optional.of(ALL);
            default -> named(text.split(" +", 2));
        };
    }

    private static Optional<Target> named(String[] words) {
        if (words.length < 2 || words[1].isBlank()) {
            return Optional.empty();
        }
        return switch (words[0]) {
            case "region" -> Optional.of(new Region(words[1]));
            case "client" -> Optional.of(new Client(words[1]));
            case "service" -> Optional.of(service(words[1]));
            case "between" -> sites(words[1].split(" +and +", 2), false);
            case "from" -> sites(words[1].split(" +to +", 2), true);
            case "node" -> words[1].matches("\\d{1,3}")
                    ? Optional.of(node(Integer.parseInt(words[1])))
                    : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<Target> sites(String[] names, boolean oneWay) {
        return names.length == 2 ? Optional.of(new Between(names[0], names[1], oneWay)) : Optional.empty();
    }

    /** For people and files: {@code leader}, {@code a follower}, {@code all}, {@code node 2}, {@code region us-east-1}. */
    String text();

    /** See {@link Target#LEADER}. */
    record Leader() implements Target {
        @Override
        public String text() {
            return "leader";
        }
    }

    /** See {@link Target#FOLLOWER}. */
    record Follower() implements Target {
        @Override
        public String text() {
            return "a follower";
        }
    }

    /** As many nodes as a majority can do without, drawn from the cluster's random streams. */
    record Minority() implements Target {
        @Override
        public String text() {
            return "minority";
        }
    }

    /** As many nodes as make a majority, drawn from the cluster's random streams. */
    record Majority() implements Target {
        @Override
        public String text() {
            return "majority";
        }
    }

    /** See {@link Target#ALL}. */
    record All() implements Target {
        @Override
        public String text() {
            return "all";
        }
    }

    /** One node, whatever its role. */
    record Node(int id) implements Target {
        @Override
        public String text() {
            return "node " + id;
        }
    }

    /** See {@link Target#service}. */
    record Service(String name) implements Target {
        @Override
        public String text() {
            return "service " + name;
        }
    }

    /** All nodes of a region. */
    record Region(String name) implements Target {
        @Override
        public String text() {
            return "region " + name;
        }
    }

    /** See {@link Target#between} and {@link Target#oneWay(String, String)}. */
    record Between(String first, String second, boolean oneWay) implements Target {
        @Override
        public String text() {
            return oneWay ? "from " + first + " to " + second : "between " + first + " and " + second;
        }
    }

    /** The clients of a region. */
    record Client(String region) implements Target {
        @Override
        public String text() {
            return "client " + region;
        }
    }
}
