package dev.longhaul.chaos.tool.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Draws a scenario in which each fault ends, and the cluster recovers, before the next begins. */
final class SeededSchedule {
    private final Random random;
    private final List<String> steps = new ArrayList<>();

    private SeededSchedule(long seed) {
        random = new Random(seed);
    }

    static String scenario(String system, long seed) {
        SeededSchedule schedule = new SeededSchedule(seed);
        String timeouts = switch (system) {
            case "etcd" -> schedule.etcd();
            case "patroni" -> schedule.patroni();
            // Longhaul cannot ask Consul to transfer leadership.
            default -> schedule.hashicorp("consul".equals(system) ? 0 : 3);
        };
        return "title: Known causes\nsystem: %s\ntopology: three-az\ntimeouts: %s\nseed: %d\nschedule:\n%s"
                .formatted(system, timeouts, seed, String.join("", schedule.steps));
    }

    private String etcd() {
        faults(3, "kill", "leader", 2500, 5000);
        faults(6, "pause", "leader", 2000, 8000);
        faults(4, "partition", "leader", 2000, 8000);
        faults(1, "deaf", "leader", 2500, 6000);
        faults(1, "mute", "leader", 2500, 6000);
        faults(5, "disk_stall", "leader", 2000, 8000);
        planned(2, 2);
        decoys(2000, 5000);
        Collections.shuffle(steps, random);
        step("do: clean_restart, target: all, arguments: [--pre-vote=false]", 0);
        faults(2, "partition", "follower", 3000, 6000);
        return "1000-2000/100";
    }

    private String hashicorp(int transfers) {
        faults(4, "kill", "leader", 3000, 8000);
        faults(6, "pause", "leader", 1500, 9000);
        faults(5, "partition", "leader", 1500, 9000);
        faults(1, "deaf", "leader", 3000, 8000);
        faults(1, "mute", "leader", 3000, 8000);
        faults(2, "disk_stall", "leader", 3000, 7000);
        planned(transfers, 2);
        decoys(3000, 6000);
        Collections.shuffle(steps, random);
        return "2000-4000/200";
    }

    private String patroni() {
        faults(2, "kill", "leader", 26_000, 32_000);
        faults(2, "pause", "leader", 26_000, 32_000);
        faults(2, "partition", "leader", 26_000, 32_000);
        faults(1, "disk_stall", "leader", 8000, 12_000);
        planned(2, 1);
        Collections.shuffle(steps, random);
        return "ttl=20+loop_wait=2+retry_timeout=5";
    }

    private void planned(int transfers, int restarts) {
        for (int i = 0; i < transfers + restarts; i++) {
            step(i < transfers ? "do: step_down" : "do: clean_restart, target: leader", 0);
        }
    }

    /** These faults leave misleading lines in the logs, but should cause no election. */
    private void decoys(int shortest, int longest) {
        List.of("pause", "partition", "disk_stall").forEach(fault -> faults(1, fault, "follower", shortest, longest));
    }

    private void faults(int count, String fault, String target, int shortest, int longest) {
        for (int i = 0; i < count; i++) {
            int millis = random.nextInt(shortest, longest);
            step("fault: %s, target: %s, for: %dms".formatted(fault, target, millis), millis);
        }
    }

    private void step(String text, int millis) {
        steps.add("  - {%s}\n  - {do: wait, for: %dms}\n  - {do: wait, target: all}\n  - {do: wait, for: %dms}\n"
                .formatted(text, millis + 2000, random.nextInt(3000, 5000)));
    }
}
