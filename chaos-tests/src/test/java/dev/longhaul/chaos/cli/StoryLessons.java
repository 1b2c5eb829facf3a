package dev.longhaul.chaos.cli;

import static dev.longhaul.chaos.cli.RecordedTrial.time;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What stands above each of the four stories, and the question to the run's own lines by which it is true of this trial. */
final class StoryLessons {
    private static final Map<String, Lesson> LESSONS = Map.of(
            "election", new Lesson("Three nodes elect a leader",
                    "A cluster keeps several replicas of the same data. One node, the leader, puts all writes in "
                            + "order, so that the replicas agree. The nodes elect the leader by majority vote.",
                    StoryLessons::electedByTheNodes),
            "failover", new Lesson("Failover: the leader fails and another node takes over",
                    "Every write goes through the leader. When the leader fails, clients cannot write until the "
                            + "remaining nodes have elected a new leader.",
                    StoryLessons::nobodyWritesWithoutALeader),
            "two-leaders", new Lesson("A network partition leaves a stale leader",
                    "A partitioned leader cannot know that the other nodes have replaced it. The data stays safe "
                            + "because every write needs a quorum (a majority of the nodes), and only one side of a "
                            + "partition can have a quorum. CheckQuorum, which makes a partitioned leader step "
                            + "down, is disabled in this trial.",
                    StoryLessons::theOldLeaderStaysAndConfirmsNothing),
            "distance", new Lesson("Why a write from Tokyo takes 220 ms",
                    "A write makes two round trips: one from the client to the leader, and one from the leader to a "
                            + "quorum (a majority of the nodes). Write latency grows with both distances.",
                    StoryLessons::fartherIsLonger));

    private record Lesson(String title, String text, Predicate<RecordedTrial> holds) {}

    private StoryLessons() {
    }

    /** Empty where title and text are those that are known, and true of the trial. */
    static String wrong(String story, String title, String text, RecordedTrial trial) {
        Lesson lesson = LESSONS.get(story);
        return !lesson.title().equals(title) || !lesson.text().equals(text)
                ? "not known: " + title + ": " + text
                : lesson.holds().test(trial) ? "" : "untrue: " + text;
    }

    private static boolean electedByTheNodes(RecordedTrial trial) {
        JsonNode leader = trial.roles("Leader").get(0);
        return trial.world.path("nodes").size() == 3 && trial.roles("Candidate").stream()
                .anyMatch(stood -> stood.path("node").equals(leader.path("node"))
                        && stood.path("term").equals(leader.path("term")) && time(stood, "t") < time(leader, "t"));
    }

    private static double elected(RecordedTrial trial) {
        return trial.roles("Leader").stream().mapToDouble(line -> time(line, "t")).filter(t -> t > trial.struck())
                .min().orElseThrow();
    }

    /** What was confirmed when the leader died may still be on its way to Tokyo. */
    private static boolean nobodyWritesWithoutALeader(RecordedTrial trial) {
        double last = trial.struck() + trial.clientsWay("ap-northeast-1", trial.fault().path("nodes").get(0).asInt());
        double elected = elected(trial);
        return elected - last > 1000
                && trial.writes.stream().noneMatch(write -> ok(write) && time(write, "end") > last
                        && time(write, "end") < elected)
                && trial.writes.stream().anyMatch(write -> ok(write) && time(write, "end") > elected);
    }

    private static boolean theOldLeaderStaysAndConfirmsNothing(RecordedTrial trial) {
        int old = trial.fault().path("nodes").get(0).asInt();
        double healed = time(trial.fault(), "heal_begun");
        List<JsonNode> late = trial.writes.stream().filter(write -> ok(write) && time(write, "sent") > elected(trial)
                && time(write, "end") < healed).toList();
        return trial.trial.path("cell").path("protection").asText().equals("none")
                && trial.role(healed - 2, old).equals("Leader") && !late.isEmpty()
                && late.stream().noneMatch(write -> write.path("node").asInt() == old);
    }

    private static boolean fartherIsLonger(RecordedTrial trial) {
        int leader = trial.trial.path("leader").asInt();
        List<String> regions = IntStream.range(0, 3).mapToObj(n -> trial.world.path("nodes").get(n).asText())
                .sorted(Comparator.comparingDouble(region -> trial.clientsWay(region, leader))).toList();
        double[] median = regions.stream().mapToDouble(region -> median(trial, region)).toArray();
        return median[0] < median[1] && median[1] < median[2] && Math.round(median[2]) == 220;
    }

    private static double median(RecordedTrial trial, String region) {
        double[] took = trial.writes.stream()
                .filter(write -> ok(write) && write.path("client").asText().equals(region)
                        && write.path("trial").equals(trial.trial.path("trial")))
                .mapToDouble(write -> time(write, "end") - time(write, "sent")).sorted().toArray();
        return took[took.length / 2];
    }

    private static boolean ok(JsonNode write) {
        return write.path("outcome").asText().equals("ok");
    }
}
