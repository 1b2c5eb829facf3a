package dev.longhaul.chaos.tool.advice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a scenario of incidents. The cluster recovers from each before the next begins, except from the last. A step
 * named "incident KIND" precedes each, for {@code Truth}.
 */
final class SeededSchedule {
    private static final Path FILES = Path.of("src/test/resources/logs/systems").toAbsolutePath();
    /** Three of the five nodes. */
    private static final int QUORUM = 3;

    private final Random random;
    private final List<String> incidents = new ArrayList<>();

    private SeededSchedule(long seed) {
        random = new Random(seed);
    }

    /** Vault and Consul share their Raft with OpenBao. They get three nodes, JSON logs and single faults. */
    static String scenario(String system, long seed) {
        SeededSchedule schedule = new SeededSchedule(seed);
        String timeouts = switch (system) {
            case "etcd" -> schedule.etcd();
            case "openbao" -> schedule.openbao();
            case "patroni" -> schedule.patroni();
            default -> schedule.singleFaults(system);
        };
        String cluster = system.matches("vault|consul")
                ? "system: " + system + "\ntopology: three-az"
                : "system: " + FILES.resolve(system + "-text.yaml") + "\ntopology: " + FILES.resolve("five-nodes.yaml");
        return "title: Known causes\n%s\ntimeouts: %s\nseed: %d\nschedule:\n%s".formatted(cluster, timeouts, seed,
                String.join("", schedule.incidents));
    }

    private String etcd() {
        onLeader(2500, 8000, "kill", "pause", "pause", "partition", "deaf", "mute", "disk_stall", "disk_stall");
        raft(3000, 6000);
        incident("stop", 0, "do: clean_restart, target: all, arguments: [--pre-vote=false]");
        onFollower(3000, 6000, "partition");
        sites(8000, 10_000);
        // A removed member exits, after which a schedule can only wait. The two others are no quorum of four.
        lastOutage("remove", 8000, "fault: kill, target: follower", "fault: kill, target: follower",
                "do: procedure, name: remove, target: leader");
        return "1000-2000/100";
    }

    private String openbao() {
        onLeader(3000, 9000, "kill", "pause", "pause", "partition", "deaf", "mute", "disk_stall");
        raft(5000, 8000);
        incident("remove", 0, "do: procedure, name: remove, target: leader");
        lastOutage("kill_followers", 10_000, followers("kill", ""));
        return "2000-4000/200";
    }

    private void raft(int shortest, int longest) {
        onLeader(shortest, longest, "disk_full");
        onFollower(shortest, longest, "pause", "partition");
        sites(2 * shortest, 2 * longest);
        incident("transfer", 0, "do: step_down");
        incident("stop", 0, "do: clean_restart, target: leader");
        incident("stopped_followers", 0, "do: stop, target: followers", "do: wait, for: " + shortest + "ms",
                "do: start");
        for (String fault : List.of("kill", "pause")) {
            int millis = random.nextInt(shortest, longest);
            incident(fault + "_followers", millis, followers(fault, ", for: " + millis + "ms"));
        }
        Collections.shuffle(incidents, random);
    }

    private String patroni() {
        onLeader(26_000, 30_000, "kill", "pause", "partition");
        onLeader(10_000, 14_000, "disk_full");
        sites(26_000, 30_000);
        incident("transfer", 0, "do: step_down");
        incident("stop", 0, "do: clean_restart, target: leader");
        incident("stopped_followers", 0, "do: stop, target: followers", "do: start");
        incident("dcs", 18_000, "fault: pause, target: service etcd, for: 18s");
        Collections.shuffle(incidents, random);
        incident("remove", 0, "do: procedure, name: remove, target: leader");
        lastOutage("dcs", 20_000, "fault: pause, target: service etcd");
        return "ttl=20+loop_wait=2+retry_timeout=5";
    }

    private String singleFaults(String system) {
        onLeader(3000, 9000, "kill", "kill", "pause", "pause", "partition", "partition", "deaf", "mute");
        onFollower(3000, 6000, "pause", "partition");
        incident("stop", 0, "do: clean_restart, target: leader");
        // Longhaul cannot ask Consul to transfer leadership.
        if ("vault".equals(system)) {
            incident("transfer", 0, "do: step_down");
        }
        Collections.shuffle(incidents, random);
        incidents.add(steps("end"));
        return "2000-4000/200";
    }

    private void onLeader(int shortest, int longest, String... faults) {
        Stream.of(faults).forEach(fault -> fault(fault, fault, "leader", shortest, longest));
    }

    /** These faults leave misleading lines in the logs, but with pre-vote they cause no election. */
    private void onFollower(int shortest, int longest, String... faults) {
        Stream.of(faults).forEach(fault -> fault("follower", fault, "follower", shortest, longest));
    }

    /** Four of the five nodes are in these sites, so the leader usually is in one of them. */
    private void sites(int shortest, int longest) {
        Stream.of("a", "b").forEach(site -> fault("site", "partition", "region site-" + site, shortest, longest));
    }

    private void fault(String kind, String fault, String target, int shortest, int longest) {
        int millis = random.nextInt(shortest, longest);
        incident(kind, millis, "fault: %s, target: %s, for: %dms".formatted(fault, target, millis));
    }

    private static String[] followers(String fault, String length) {
        return Collections.nCopies(QUORUM, "fault: " + fault + ", target: follower" + length).toArray(String[]::new);
    }

    /** Without pre-vote, a returning node can depose the leader late, so the cluster is checked twice. */
    private void incident(String kind, int millis, String... steps) {
        incidents.add(steps(kind, steps) + lines("do: wait, for: " + (millis + 1500) + "ms", "do: wait, target: all",
                "do: wait, for: " + random.nextInt(2500, 3500) + "ms", "do: wait, target: all"));
    }

    /** The logs are collected at the marker "end". */
    private void lastOutage(String kind, int millis, String... steps) {
        incidents.add(steps(kind, steps) + lines("do: wait, for: " + millis + "ms", marker("end")));
    }

    private static String steps(String kind, String... steps) {
        return lines(marker(kind)) + lines(steps);
    }

    private static String marker(String kind) {
        return "do: wait, for: 10ms, step: incident " + kind;
    }

    private static String lines(String... steps) {
        return Stream.of(steps).map(step -> "  - {" + step + "}\n").collect(Collectors.joining());
    }
}
