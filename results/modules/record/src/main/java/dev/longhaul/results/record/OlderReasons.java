package dev.longhaul.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Interprets the English reasons of releases that recorded less about them. No other class parses a reason. */
final class OlderReasons {
    static final String OWN_WORDS = "own_words";

    private static final String VALID = "valid";
    private static final String REASON = "reason";
    private static final String BETWEEN = "; ";
    private static final Pattern LINK = Pattern
            .compile("(calibration (before|after): )?pair \\d+-\\d+ (takes .+ instead of .+|not measured: .+)");
    private static final Pattern MOMENT = Pattern
            .compile("no time-to-leader: the moment of the fault is known to within .+ only");
    /** What those releases gave as a trial's outcome, or as why one figure is missing, and not as why it is invalid. */
    private static final Pattern HARMLESS = Pattern.compile("no leader .*|healed, yet no leader .*"
            + "|a link did not come back|a node did not come back|a node was not steady again in time"
            + "|not measured: node \\d+ could not be made leader .*");
    private static final Pattern NO_RESTART = Pattern.compile("a node did not (restart|come back)");
    private static final Pattern GAVE_UP = Pattern
            .compile("a node of \\S+ exited unexpectedly or did not restart|no leader was detected within");
    private static final Pattern OTHER_SKIPS = Pattern.compile("\\d+ consecutive trials ended without a leader"
            + "|no node in \\S+ could be made leader|an invariant was violated|the harness failed"
            + "|the cluster did not recover from the previous fault");
    /** A regular expression for the start of each reason to discard a trial. */
    private static final Map<TrialCause, String> STARTS = Map.of(
            TrialCause.HOST_BUSY, "the host was busy: other programs saturated",
            TrialCause.CROWDED, "other clusters were running",
            TrialCause.PROBE_FAILED, "calibration |pair \\S+ did not answer|no echo |the latency probe ",
            TrialCause.NOT_READY, "node \\d+ (started|had begun) without data|no fault was injected",
            TrialCause.FAULT_FAILED, "[^:]* did not take effect",
            TrialCause.LEADER_CHANGED, "node \\d+ (lost leadership|did not lead throughout)",
            TrialCause.OPERATION_FAILED, "the leader did not |nothing can be withdrawn|the system has no token"
                    + "|[^:]* could not be carried out|n\\d+ caught up, but");

    /** Loaded on first use, because newer runs do not need them. */
    private static final class Clauses {
        static final String NAME = "[\\w+=/@.-]{0,200}\\w";
        static final Pattern SEPARATOR = Pattern.compile("[;,.]? (and )?");
        static final List<Pattern> ALL = read();

        private static List<Pattern> read() {
            try (InputStream list = Clauses.class.getResourceAsStream("older-words.txt")) {
                return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines()
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .map(line -> line.replace("NAMES", "NAME((, | and )NAME){0,50}").replace("NAME", NAME)
                                .replace("WORDS", "[a-z-]+( [a-z-]+){0,2}")
                                .replace("TIME", "[\\d.,]+ ?(ms|s|min|h)( \\d+ (s|min))?")
                                .replace("PLACE", "\\S+\\.ya?ml(:\\d+){0,2}: [\\w.\\[\\]-]+"))
                        .map(clause -> Pattern.compile("(?:" + clause + ")(?!\\w)")).toList();
            } catch (IOException damaged) {
                throw new UncheckedIOException(damaged);
            }
        }

        /** Returns 0 if no clause begins here. */
        static int end(String text, int from) {
            return ALL.stream().map(clause -> clause.matcher(text).region(from, text.length()))
                    .filter(Matcher::lookingAt).mapToInt(Matcher::end).max().orElse(0);
        }
    }

    private OlderReasons() {
    }

    /** Adds {@link Reason#ownWords()} to a record that has only the whole text, under {@code key}. */
    static void addOwnWords(JsonNode record, String key) {
        if (record instanceof ObjectNode older && !older.has(OWN_WORDS)) {
            older.put(OWN_WORDS, ownWords(older.path(key).asText()));
        }
    }

    /** Returns the known clauses with which a text begins. Whatever the list lacks counts as a product's. */
    static String ownWords(String text) {
        if (text.isEmpty()) {
            return text;
        }
        int known = Clauses.end(text, 0);
        Matcher separator = Clauses.SEPARATOR.matcher(text);
        while (known > 0 && separator.region(known, text.length()).lookingAt()) {
            int next = Clauses.end(text, separator.end());
            if (next == 0) {
                break;
            }
            known = next;
        }
        return text.substring(known).matches("\\.?") ? text : text.substring(0, known).replaceFirst(":$", "");
    }

    static TrialCause ofTrial(boolean valid, String reason) {
        if (valid) {
            return NO_RESTART.matcher(reason).find() ? TrialCause.NO_RESTART : TrialCause.NONE;
        }
        return Stream.of(reason.split(BETWEEN))
                .flatMap(part -> Stream.of(TrialCause.values()).filter(STARTS::containsKey)
                        .filter(cause -> part.matches("(?s)(" + STARTS.get(cause) + ").*")))
                .findFirst().orElse(TrialCause.OTHER);
    }

    static SkipCause ofSkipped(String why) {
        return switch (why) {
            case "the machine was too busy for it" -> SkipCause.HOST_BUSY;
            case "no time left" -> SkipCause.NO_TIME;
            case "the time budget ran out during a trial" -> SkipCause.ABORTED;
            default -> SkipCause.OTHER;
        };
    }

    /**
     * Returns whether trials were skipped because Longhaul gave up on a product. The reasons are too diverse to list,
     * so any unknown one counts if the run ended as inconclusive.
     */
    static boolean gaveUp(String why, boolean inconclusive) {
        return GAVE_UP.matcher(why).lookingAt() || inconclusive && ofSkipped(why) == SkipCause.OTHER
                && !OTHER_SKIPS.matcher(why).lookingAt();
    }

    /** Returns the harness failure for which trials were skipped, if that was the reason. */
    static Optional<String> harnessFailure(String why) {
        String start = "the harness failed: ";
        return why.startsWith(start) ? Optional.of(why.substring(start.length())) : Optional.empty();
    }

    /**
     * Drops the reasons that no longer discard a trial: inexact link latency, and a fault that was slow to take effect.
     * The line has both as numbers, which are the error of the trial's figures.
     */
    static void retire(ObjectNode trial) {
        List<String> left = new ArrayList<>();
        boolean links = false;
        boolean moment = false;
        for (String reason : trial.path(REASON).asText().split(BETWEEN)) {
            boolean link = LINK.matcher(reason).matches();
            boolean late = MOMENT.matcher(reason).matches();
            links |= link;
            moment |= late;
            if (!link && !late && !reason.isEmpty()) {
                left.add(reason);
            }
        }
        if (links && left.stream().allMatch(reason -> HARMLESS.matcher(reason).matches())) {
            trial.put(VALID, true);
        }
        if (links || moment) {
            trial.put(REASON, String.join(BETWEEN, left));
        }
    }
}
