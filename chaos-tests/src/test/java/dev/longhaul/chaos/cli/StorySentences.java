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
        add("No node runs yet\\.", (s, t) -> IntStream.range(0, 3).allMatch(n -> trial.role(t, n).isEmpty()));
        add(N + " leads: it alone puts writes in order, so that all copies agree\\.",
                (s, t) -> trial.role(t, node(s.group(1))).equals("Leader") && IntStream.range(0, 3)
                        .filter(n -> trial.role(t, n).equals("Leader")).count() == 1);
        add(N + " and " + N + " follow it, and a write counts once 2 of 3 have it\\.",
                (s, t) -> IntStream.range(0, 3).anyMatch(l -> trial.role(t, l).equals("Leader")
                        && trial.follows(t, node(s.group(1))) == l && trial.follows(t, node(s.group(2))) == l));
        add(N + " comes up\\.", (s, t) -> trial.reported(t, node(s.group(1)), "up"));
        add(N + " is up again, and knows nothing of term (\\d+)\\.", (s, t) -> {
            long term = Long.parseLong(s.group(2));
            return trial.reported(t, node(s.group(1)), "up") && trial.term(t, node(s.group(1))) < term
                    && IntStream.range(0, 3).anyMatch(n -> trial.term(t, n) == term);
        });
    }

    private void faults() {
        add(N + ", the leader, is killed\\. It says goodbye to nobody: the others can only notice its silence\\.",
                (s, t) -> struck("kill", s, t) && trial.reported(t, node(s.group(1)), "down"));
        add(N + ", the leader, is cut off from the other nodes, and clients in " + N + " with it\\. It runs on\\.",
                (s, t) -> struck("cut_off", s, t) && s.group(1).equals(s.group(2))
                        && trial.role(t + 100, node(s.group(1))).equals("Leader"));
        add("The cut is healed: messages pass again\\.",
                (s, t) -> Math.abs(time(trial.fault(), "heal_begun") - t) < 1);
    }

    private boolean struck(String kind, Matcher said, double t) {
        return trial.fault().path("kind").asText().equals(kind) && Math.abs(trial.struck() - t) < 1
                && trial.fault().path("nodes").get(0).asInt() == node(said.group(1))
                && trial.role(t - 2, node(said.group(1))).equals("Leader");
    }

    private void elections() {
        add(N + " has heard nothing from " + N + " for at least " + TIME + "(\\.|: it|, and asks the same\\.)",
                (s, t) -> {
                    int other = node(s.group(2));
                    return trial.follows(t - 2, node(s.group(1))) == other
                            && trial.struck() + ms(s.group(3)) <= t && ms(s.group(3)) >= 800
                            && (trial.role(t, other).isEmpty() || trial.cut(other, t))
                            && !trial.role(t, node(s.group(1))).equals("Follower");
                });
        add(N + " has heard nothing of a leader since it came up, " + TIME + " ago\\.",
                (s, t) -> same(s.group(2), t - time(trial.last(t, node(s.group(1)), "up"), "t"))
                        && trial.last(t, node(s.group(1)), "leader_changed").isEmpty());
        add("First it asks who would vote for it, and needs one to say yes\\.",
                (s, t) -> !standing(t, "PreCandidate").isEmpty());
        add("(?:" + N + " has said yes: )?(?:" + N
                + " )?stands for election, in term (\\d+)(?: \\(terms number the elections\\))?\\. "
                + "It votes for itself and needs one more vote\\.", (s, t) -> {
                    List<Integer> stand = standing(t, "Candidate");
                    int who = s.group(2) == null ? stand.get(0) : node(s.group(2));
                    return stand.contains(who) && trial.term(t, who) == Long.parseLong(s.group(3))
                            && (s.group(1) == null
                                    || trial.without(who, node(s.group(1)), asked(t, who, "PreCandidate"), t));
                });
        add(N + "’s call for votes reaches " + N + ", which (gives way and )?votes for it\\.", (s, t) -> {
            int who = node(s.group(1));
            int voter = node(s.group(2));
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
        add(N + " has " + N + "’s vote and its own: 2 of 3, a majority\\. It leads, in term (\\d+)(?:, " + TIME
                + " after the (?:kill|cut))?\\.", (s, t) -> {
                    int who = node(s.group(1));
                    return trial.reported(t, who, "role_changed", "role", "Leader", "term", s.group(3))
                            && trial.without(who, node(s.group(2)), asked(t, who, "Candidate"), t)
                            && (s.group(4) == null || same(s.group(4), t - trial.struck()));
                });
        add(N + " does not know: now two take themselves for the leader\\.",
                (s, t) -> trial.role(t, node(s.group(1))).equals("Leader") && IntStream.range(0, 3)
                        .filter(n -> trial.role(t, n).equals("Leader")).count() == 2);
        add(N + " hears from " + N + " and follows it\\.",
                (s, t) -> trial.reported(t, node(s.group(1)), "leader_changed", "leader", "" + node(s.group(2))));
        add("Now it follows " + N + "\\.",
                (s, t) -> IntStream.range(0, 3).anyMatch(
                        n -> trial.reported(t + 0.6, n, "leader_changed", "leader", "" + node(s.group(1)))));
        add("Now all 3 do\\.", (s, t) -> IntStream.range(0, 3).anyMatch(l -> trial.followers(t, l) == 3));
        add("Now 2 of 3 know who leads(?:, " + TIME + " after the (?:kill|cut))?\\.",
                (s, t) -> IntStream.range(0, 3).anyMatch(l -> trial.followers(t, l) == 2)
                        && (s.group(1) == null || same(s.group(1), t - trial.struck())));
        add("A majority has stored " + N + "’s first word as leader: now it can confirm writes\\.",
                (s, t) -> trial.reported(t, node(s.group(1)), "first_commit")
                        && trial.role(t, node(s.group(1))).equals("Leader"));
        add(N + " hears that term (\\d+) has begun, and leads no more\\.",
                (s, t) -> trial.role(t - 2, node(s.group(1))).equals("Leader")
                        && trial.reported(t, node(s.group(1)), "term_changed", "term", s.group(2)));
        add("For " + TIME + " both it and " + N + " had taken themselves for the leader\\.",
                (s, t) -> same(s.group(1), t - asked(t, node(s.group(2)), "Leader")));
        add("Of (\\d+) writes that clients gave it meanwhile it confirmed none\\.", (s, t) -> {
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
        add("Clients have writes confirmed again: (.+) after the (?:kill|cut)\\.", (s, t) -> {
            Matcher each = Pattern.compile("in " + N + " " + TIME).matcher(s.group(1));
            boolean all = true;
            while (each.find()) {
                JsonNode first = confirmed(region(each.group(1))).stream()
                        .filter(w -> time(w, "sent") >= trial.struck())
                        .min(Comparator.comparingDouble(w -> time(w, "end"))).orElseThrow();
                all &= same(each.group(2), time(first, "end") - trial.struck());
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
        add("(?:A|Now a) client in " + N + " sends a write(?: to|\\. It has to go to) " + N
                + ", (?:the leader|for only the leader puts writes in order)\\.",
                (s, t) -> Math.abs(time(write(t, "sent"), "sent") - t) < 1
                        && trial.role(t, node(s.group(2))).equals("Leader")
                        && confirmed(region(s.group(1))).stream().anyMatch(w -> Math.abs(time(w, "sent") - t) < 1));
        add("It is confirmed after " + TIME + "\\. The leader had to wait until " + N
                + " had stored it, too: 2 of 3 must have a write, so that it is not lost with one of them\\.",
                (s, t) -> same(s.group(1), took(write(t, "end")))
                        && trial.without(write(t, "end").path("node").asInt(), node(s.group(2)), 0,
                                took(write(t, "end"))));
        add("The way there took " + TIME + "\\. " + N + " stores the write, sends it on, and has to wait again\\.",
                (s, t) -> same(s.group(1), trial.clientsWay("ap-northeast-1", node(s.group(2))) / 2));
        add(N + " has stored it, and word of that is back " + TIME
                + " later\\. That is a majority: the answer sets out for Tokyo\\.",
                (s, t) -> trial.without(0, node(s.group(1)), 0, ms(s.group(2)))
                        && ms(s.group(2)) >= 2 * trial.way(0, node(s.group(1))));
        add("The client in " + N + " has its answer after " + TIME + ": " + TIME + " on the way to " + N
                + " and back, " + TIME + " waiting there\\.", (s, t) -> {
                    JsonNode write = write(t, "end");
                    double way = trial.clientsWay(region(s.group(1)), node(s.group(4)));
                    return write.path("client").asText().equals(region(s.group(1))) && same(s.group(2), took(write))
                            && same(s.group(3), way) && same(s.group(5), took(write) - way);
                });
        add("It was no accident\\. The medians of this trial are (.+)\\.", (s, t) -> {
            Matcher each = Pattern.compile(TIME + " from " + N + " \\((\\d+) writes\\)").matcher(s.group(1));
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
