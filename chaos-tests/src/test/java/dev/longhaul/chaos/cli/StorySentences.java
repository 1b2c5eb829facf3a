package dev.longhaul.chaos.cli;

import static dev.longhaul.chaos.cli.RecordedTrial.time;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Every sentence that the four stories may say, and the question to the run's own lines by which it is true. */
final class StorySentences {
    private static final List<String> PLACES = List.of("Virginia", "Ireland", "Tokyo");
    private static final String N = "(Virginia|Ireland|Tokyo)";
    private static final String TIME = "([\\d.]+ m?s)";

    /** Whether a sentence is true of a moment. */
    private interface Truth {
        boolean holds(Matcher said, double t);
    }

    private final RecordedTrial trial;
    private final Map<Pattern, Truth> truths = new LinkedHashMap<>();

    StorySentences(RecordedTrial trial) {
        this.trial = trial;
        standing();
        faults();
        elections();
        leaders();
        clients();
        writes();
    }

    /** What of a moment's text is not known, or not true; empty where all is. */
    String wrong(String text, double t) {
        String rest = text;
        while (!rest.isEmpty()) {
            boolean found = false;
            for (Map.Entry<Pattern, Truth> truth : truths.entrySet()) {
                Matcher said = truth.getKey().matcher(rest);
                if (said.lookingAt()) {
                    if (!truth.getValue().holds(said, t)) {
                        return "untrue: " + said.group();
                    }
                    rest = rest.substring(said.end()).strip();
                    found = true;
                    break;
                }
            }
            if (!found) {
                return "not known: " + rest;
            }
        }
        return "";
    }

    private void add(String sentence, Truth truth) {
        truths.put(Pattern.compile(sentence), truth);
    }

    private static int node(String place) {
        return PLACES.indexOf(place);
    }

    private static String region(Object place) {
        return List.of("us-east-1", "eu-west-1", "ap-northeast-1").get(PLACES.indexOf(place));
    }

    private static double ms(String text) {
        double number = Double.parseDouble(text.split(" ")[0]);
        return text.endsWith(" ms") ? number : 1000 * number;
    }

    /** As far as three digits tell. */
    private static boolean same(String said, double ms) {
        return Math.abs(ms(said) - ms) <= Math.max(0.06, 0.0051 * ms);
    }

    private void standing() {
        add("No node is running yet\\.", (s, t) -> IntStream.range(0, 3).allMatch(n -> trial.role(t, n).isEmpty()));
        add(N + " is the leader and puts all writes in order\\.",
                (s, t) -> trial.role(t, node(s.group(1))).equals("Leader") && IntStream.range(0, 3)
                        .filter(n -> trial.role(t, n).equals("Leader")).count() == 1);
        add(N + " and " + N + " are followers\\. A write commits once 2 of 3 nodes have stored it\\.",
                (s, t) -> IntStream.range(0, 3).anyMatch(l -> trial.role(t, l).equals("Leader")
                        && trial.follows(t, node(s.group(1))) == l && trial.follows(t, node(s.group(2))) == l));
        add(N + " starts\\.", (s, t) -> trial.reported(t, node(s.group(1)), "up"));
        add(N + " restarts and does not yet know about term (\\d+)\\.", (s, t) -> {
            long term = Long.parseLong(s.group(2));
            return trial.reported(t, node(s.group(1)), "up") && trial.term(t, node(s.group(1))) < term
                    && IntStream.range(0, 3).anyMatch(n -> trial.term(t, n) == term);
        });
    }

    private void faults() {
        add(N + ", the leader, is killed\\. The other nodes get no warning: they simply stop receiving messages\\.",
                (s, t) -> struck("kill", s, t) && trial.reported(t, node(s.group(1)), "down"));
        add(N + ", the leader, is partitioned from the other nodes, along with the clients in " + N + "\\.",
                (s, t) -> struck("cut_off", s, t) && s.group(1).equals(s.group(2))
                        && trial.role(t + 100, node(s.group(1))).equals("Leader"));
        add("The partition heals and messages flow again\\.",
                (s, t) -> Math.abs(time(trial.fault(), "heal_begun") - t) < 1);
    }

    private boolean struck(String kind, Matcher said, double t) {
        return trial.fault().path("kind").asText().equals(kind) && Math.abs(trial.struck() - t) < 1
                && trial.fault().path("nodes").get(0).asInt() == node(said.group(1))
                && trial.role(t - 2, node(said.group(1))).equals("Leader");
    }

    private void elections() {
        add(N + " has not heard from " + N + " for at least " + TIME + "( and also starts a pre-vote)?\\.",
                (s, t) -> {
                    int other = node(s.group(2));
                    return trial.follows(t - 2, node(s.group(1))) == other
                            && trial.struck() + ms(s.group(3)) <= t && ms(s.group(3)) >= 800
                            && (trial.role(t, other).isEmpty() || trial.cut(other, t))
                            && !trial.role(t, node(s.group(1))).equals("Follower");
                });
        add(N + " has not heard from a leader since it started " + TIME + " ago\\.",
                (s, t) -> same(s.group(2), t - time(trial.last(t, node(s.group(1)), "up"), "t"))
                        && trial.last(t, node(s.group(1)), "leader_changed").isEmpty());
        add(N + " starts a pre-vote, asking whether the other nodes would vote for it\\.",
                (s, t) -> standing(t, "PreCandidate").contains(node(s.group(1))));
        add("(?:" + N + " grants the pre-vote\\. )?" + N + " becomes a candidate in term (\\d+)(?: \\(terms are "
                + "numbered elections\\))?\\. "
                + "It votes for itself and needs one more vote\\.", (s, t) -> {
                    List<Integer> stand = standing(t, "Candidate");
                    int who = node(s.group(2));
                    return stand.contains(who) && trial.term(t, who) == Long.parseLong(s.group(3))
                            && (s.group(1) == null
                                    || trial.without(who, node(s.group(1)), asked(t, who, "PreCandidate"), t));
                });
        add(N + " receives " + N + "’s vote request(, abandons its own campaign)? and grants its vote\\.", (s, t) -> {
            int who = node(s.group(2));
            int voter = node(s.group(1));
            long term = trial.term(t, who);
            double won = wins(t, who);
            return trial.role(t, who).equals("Candidate") && trial.reported(t, voter, "term_changed", "term", "" + term)
                    && (s.group(3) == null) == trial.role(t - 2, voter).equals("Follower")
                    && trial.without(who, voter, asked(t, who, "Candidate"), won);
        });
    }

    private List<Integer> standing(double t, String role) {
        return IntStream.range(0, 3).filter(n -> trial.reported(t, n, "role_changed", "role", role)).boxed().toList();
    }

    /** When a node took a role last. */
    private double asked(double t, int node, String role) {
        double asked = t;
        while (!trial.reported(asked, node, "role_changed", "role", role)) {
            asked -= 0.5;
        }
        return asked;
    }

    private double wins(double t, int node) {
        double won = t;
        while (!trial.reported(won, node, "role_changed", "role", "Leader")) {
            won += 0.5;
            if (won > t + 5000) {
                throw new AssertionError(PLACES.get(node) + " never won");
            }
        }
        return won;
    }

    private void leaders() {
        add(N + " becomes leader in term (\\d+)(?:, " + TIME + " after the (?:kill|partition))?\\. Its own vote and "
                + N
                + "’s make a quorum \\(2 of 3 nodes\\)\\.", (s, t) -> {
                    int who = node(s.group(1));
                    return trial.reported(t, who, "role_changed", "role", "Leader", "term", s.group(2))
                            && trial.without(who, node(s.group(4)), asked(t, who, "Candidate"), t)
                            && (s.group(3) == null || same(s.group(3), t - trial.struck()));
                });
        add(N + " still acts as leader too\\.",
                (s, t) -> trial.role(t, node(s.group(1))).equals("Leader") && IntStream.range(0, 3)
                        .filter(n -> trial.role(t, n).equals("Leader")).count() == 2);
        add(N + " hears from " + N + " and accepts it as leader\\.",
                (s, t) -> trial.reported(t, node(s.group(1)), "leader_changed", "leader", "" + node(s.group(2))));
        add(N + " now follows " + N + "\\.",
                (s, t) -> trial.reported(t + 0.6, node(s.group(1)), "leader_changed", "leader", "" + node(s.group(2))));
        add("All 3 nodes now agree on the leader\\.",
                (s, t) -> IntStream.range(0, 3).anyMatch(l -> trial.followers(t, l) == 3));
        add("A quorum now follows " + N + "(?:, " + TIME + " after the (?:kill|partition))?\\.",
                (s, t) -> trial.followers(t, node(s.group(1))) == 2
                        && (s.group(2) == null || same(s.group(2), t - trial.struck())));
        add(N + " commits its first log entry and can now acknowledge writes\\.",
                (s, t) -> trial.reported(t, node(s.group(1)), "first_commit")
                        && trial.role(t, node(s.group(1))).equals("Leader"));
        add(N + " learns of term (\\d+) and steps down\\.",
                (s, t) -> trial.role(t - 2, node(s.group(1))).equals("Leader")
                        && trial.reported(t, node(s.group(1)), "term_changed", "term", s.group(2)));
        add(N + " was a stale leader for " + TIME + "\\.", (s, t) -> same(s.group(2), t - newer(t, node(s.group(1)))));
        add("It acknowledged none of the (\\d+) writes that it received in that time\\.", (s, t) -> {
            int old = trial.fault().path("nodes").get(0).asInt();
            double since = newer(t, old);
            List<JsonNode> there = trial.writes.stream().filter(w -> w.path("node").asInt() == old
                    && time(w, "sent") >= since && time(w, "sent") < t && time(w, "end") > since).toList();
            return there.size() == Integer.parseInt(s.group(1)) && there.stream()
                    .noneMatch(w -> w.path("outcome").asText().equals("ok") && time(w, "end") <= t);
        });
    }

    /** When the leader began that replaced an old one. */
    private double newer(double t, int old) {
        return IntStream.range(0, 3).filter(n -> n != old && trial.role(t, n).equals("Leader"))
                .mapToDouble(n -> asked(t, n, "Leader")).findFirst().orElseThrow();
    }

    private void clients() {
        add("Writes resume after a downtime of (.+)\\.", (s, t) -> {
            Matcher each = Pattern.compile(TIME + " in " + N).matcher(s.group(1));
            boolean all = each.find();
            for (each.reset(); each.find();) {
                JsonNode first = confirmed(region(each.group(2))).stream()
                        .filter(w -> time(w, "sent") >= trial.struck())
                        .min(Comparator.comparingDouble(w -> time(w, "end"))).orElseThrow();
                all &= same(each.group(1), time(first, "end") - trial.struck());
            }
            return all;
        });
    }

    private List<JsonNode> confirmed(String region) {
        return trial.writes.stream().filter(w -> w.path("client").asText().equals(region)
                && w.path("outcome").asText().equals("ok")).toList();
    }

    private JsonNode write(double t, String field) {
        return trial.writes.stream().filter(w -> w.path("outcome").asText().equals("ok"))
                .min(Comparator.comparingDouble(w -> Math.abs(time(w, field) - t))).orElseThrow();
    }

    private static double took(JsonNode write) {
        return time(write, "end") - time(write, "sent");
    }

    private void writes() {
        add("(?:A|Next, a) client in " + N + " sends a write to " + N
                + ", (?:the leader|because only the leader puts writes in order)\\.",
                (s, t) -> Math.abs(time(write(t, "sent"), "sent") - t) < 1
                        && trial.role(t, node(s.group(2))).equals("Leader")
                        && confirmed(region(s.group(1))).stream().anyMatch(w -> Math.abs(time(w, "sent") - t) < 1));
        add("The write is acknowledged after " + TIME + "\\. The leader waited until " + N
                + " had also stored the write\\. A quorum \\(2 of 3 nodes\\) must store each write, so that it "
                + "survives a node failure\\.",
                (s, t) -> same(s.group(1), took(write(t, "end")))
                        && trial.without(write(t, "end").path("node").asInt(), node(s.group(2)), 0,
                                took(write(t, "end"))));
        add("The write reaches " + N + " after " + TIME + "\\. \\1 stores the write, replicates it and waits for a "
                + "quorum\\.",
                (s, t) -> same(s.group(2), trial.clientsWay("ap-northeast-1", node(s.group(1))) / 2));
        add(N + " confirms the write " + TIME
                + " after the leader received it\\. A quorum has now stored the write, so the leader replies to the "
                + "client in Tokyo\\.",
                (s, t) -> trial.without(0, node(s.group(1)), 0, ms(s.group(2)))
                        && ms(s.group(2)) >= 2 * trial.way(0, node(s.group(1))));
        add("The client in " + N + " gets its acknowledgment after " + TIME + ": " + TIME + " to " + N
                + " and back, plus " + TIME + " for the cluster to commit the write\\.", (s, t) -> {
                    JsonNode write = write(t, "end");
                    double way = trial.clientsWay(region(s.group(1)), node(s.group(4)));
                    return write.path("client").asText().equals(region(s.group(1))) && same(s.group(2), took(write))
                            && same(s.group(3), way) && same(s.group(5), took(write) - way);
                });
        add("The median write latency in this trial is (.+)\\.", (s, t) -> {
            Matcher each = Pattern.compile(TIME + " from " + N + " \\(n = (\\d+)\\)").matcher(s.group(1));
            int regions = 0;
            boolean all = true;
            for (; each.find(); regions++) {
                List<Double> took = new ArrayList<>(confirmed(region(each.group(2))).stream()
                        .filter(w -> w.path("trial").equals(trial.trial.path("trial")))
                        .filter(w -> time(w, "t") >= time(trial.trial.path("phases"), "from")
                                && time(w, "t") < time(trial.trial.path("phases"), "to"))
                        .map(StorySentences::took).sorted().toList());
                all &= took.size() == Integer.parseInt(each.group(3))
                        && same(each.group(1), took.get(took.size() / 2));
            }
            return all && regions == 3;
        });
    }
}
