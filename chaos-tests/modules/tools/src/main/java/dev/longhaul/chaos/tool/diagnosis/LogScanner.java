package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.LogPatterns.Product;
import dev.longhaul.chaos.tool.diagnosis.LogPatterns.Rule;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Durations;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads log files into pieces. A piece has the events of one process, in the order of time. */
final class LogScanner {
    /** These limits keep the events within a heap of 256 MB. */
    private static final int MOST_EVENTS = 1_000_000;
    private static final int MOST_NAMES = 50_000;
    private static final int MOST_NAME = 128;
    /** A stamp may lack its fraction, and threads do not log in the order of their stamps. */
    private static final long DISORDER = 2 * Event.SECOND;
    private static final LogPatterns PATTERNS = LogPatterns.SHIPPED;
    /** What logrotate appends to a name. */
    private static final Pattern ROTATION = Pattern.compile("(?<=\\.log)[-.][\\d-]+(\\.gz)?$|\\.gz$");

    final List<NodeLog> pieces = new ArrayList<>();
    /** Whether the year of some event was assumed. */
    boolean yearless;

    private final long limit;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Source> sources = new LinkedHashMap<>();
    private Path file;
    private LocalDate saved;
    private int events;

    /** @param limit of each file's size after decompression */
    LogScanner(long limit) {
        this.limit = limit;
    }

    void read(Path log) {
        file = log;
        // The writer's time zone may be a day ahead.
        saved = LocalDate.ofInstant(Instant.ofEpochMilli(log.toFile().lastModified()), ZoneOffset.UTC).plusDays(1);
        sources.clear();
        int known = pieces.size();
        if (!LogLines.read(log, limit, this::line)) {
            throw tooLarge("it exceeds " + Numbers.bytes(limit) + " of text");
        }
        sources.values().forEach(Source::close);
        if (pieces.size() == known) {
            throw new BadFile(log + ": no line of etcd, OpenBao, Vault, Consul or Patroni with a time stamp was found."
                    + " Pass their logs as text or JSON. Decompress any format other than gzip.");
        }
    }

    private BadFile tooLarge(String why) {
        return new BadFile(file + ": the log is too large: " + why + ". Pass the logs of a shorter period.");
    }

    private boolean line(String line) {
        for (Pattern pattern : PATTERNS.prefixes()) {
            Matcher prefix = pattern.matcher(line);
            if (prefix.lookingAt()) {
                String host = group(prefix, "host");
                source(host, host + " " + group(prefix, "program")).read(line, prefix.end());
                return true;
            }
        }
        source("", "").read(line, 0);
        return true;
    }

    private Source source(String host, String key) {
        return sources.computeIfAbsent(key, any -> {
            name(key);
            return new Source(name(host));
        });
    }

    /** Returns the one copy of a name, without the characters that could act on a terminal. */
    private String name(String text) {
        if (names.size() + pieces.size() > MOST_NAMES) {
            throw tooLarge("it names too many nodes, or its time goes back too often");
        }
        return names.computeIfAbsent(text, any -> text.replaceAll("[^\\w .:\\[\\]-]", "?"));
    }

    private static String group(Matcher found, String name) {
        String text = found.pattern().pattern().contains("(?<" + name + ">") ? found.group(name) : null;
        return text == null ? "" : text.substring(0, Math.min(MOST_NAME, text.length()));
    }

    /** The lines of one program on one host, in one file. */
    private final class Source {
        private final String host;
        private Product product;
        private NodeLog piece;
        private String previous = "";
        private int previousStart;
        private int forward;
        private int backward;

        Source(String host) {
            this.host = host;
        }

        void read(String line, int start) {
            String lower = line.toLowerCase(Locale.ROOT);
            if (product == null) {
                product = PATTERNS.productOf(lower).orElse(null);
            }
            if (product == null || line.length() == start) {
                return;
            }
            List<Rule> rules = PATTERNS.rules().get(product.rules());
            boolean wanted = piece == null;
            for (int at = 0; at < rules.size() && !wanted; at++) {
                wanted = lower.contains(rules.get(at).has());
            }
            if (wanted) {
                Message.of(line, start, saved).ifPresent(message -> add(message, rules));
            }
            previous = line;
            previousStart = start;
        }

        private void add(Message message, List<Rule> rules) {
            long time = message.stamp().nanos();
            if (piece == null || time < piece.last - DISORDER) {
                backward += piece == null ? 0 : 1;
                piece = new NodeLog(product, host.isEmpty() ? ROTATION.matcher(file.toString()).replaceFirst("") : host,
                        !host.isEmpty(), time);
                pieces.add(piece);
                name("");
            }
            forward += time > piece.last + DISORDER ? 1 : 0;
            piece.last = Math.max(piece.last, time);
            for (Rule rule : rules) {
                if (message.own().contains(rule.has())) {
                    Matcher fields = rule.fields().matcher(message.text());
                    if (fields.find()) {
                        event(rule.kind(), message, fields).ifPresent(event -> add(event, fields));
                        yearless |= message.yearless();
                    }
                }
            }
        }

        private void add(Event event, Matcher fields) {
            events -= piece.events.size();
            if (!piece.add(event, name(group(fields, "self")), name(group(fields, "alias")))) {
                throw new BadFile(file + ": the lines of several nodes are mixed, and do not name their node. Pass one"
                        + " file for each node, or keep the prefixes, as 'kubectl logs --prefix' does.");
            }
            events += piece.events.size();
            if (events > MOST_EVENTS) {
                throw tooLarge("it has over " + Numbers.count(MOST_EVENTS) + " lines about elections and delays");
            }
        }

        /** Empty if a number is damaged. */
        private Optional<Event> event(Kind kind, Message message, Matcher fields) {
            String term = group(fields, "term");
            String length = group(fields, "length");
            try {
                return Optional.of(new Event(kind, message.stamp().nanos(), (int) message.stamp().error(),
                        term.isEmpty() ? 0 : Long.parseLong(term), length.isEmpty() ? 0 : Durations.nanos(length, "ns"),
                        name(group(fields, "peer"))));
            } catch (IllegalArgumentException damaged) {
                return Optional.empty();
            }
        }

        void close() {
            if (backward > 1 && backward > forward) {
                throw new BadFile(file + ": the newest lines come first. Reverse the file, for example with tac.");
            }
            if (piece != null) {
                Message.of(previous, previousStart, saved)
                        .ifPresent(message -> piece.last = Math.max(piece.last, message.stamp().nanos()));
            }
        }
    }
}
