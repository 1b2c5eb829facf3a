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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads log files into pieces. A piece has the events of one process, in the order of time. */
final class LogScanner {
    /** These limits keep the events within a heap of 256 MB. */
    private static final int MOST_EVENTS = 1_000_000;
    private static final int MOST_NAMES = 50_000;
    private static final int MOST_HOLES = 1000;
    private static final int MOST_NAME = 128;
    /** A stamp may lack its fraction, and threads do not log in the order of their stamps. */
    private static final long DISORDER = 2 * Event.SECOND;
    /** Every time zone is a multiple of this. */
    private static final long ZONE_STEP = 900 * Event.SECOND;
    private static final Set<Kind> DECISIVE = Set.of(Kind.WON, Kind.LOST, Kind.QUORUM_LOST,
            Kind.ACTIVE);
    private static final LogPatterns PATTERNS = LogPatterns.SHIPPED;
    /** What logrotate appends to a name. */
    private static final Pattern ROTATION = Pattern.compile("(?<=\\.log)[-.][\\d-]+(\\.gz)?$|\\.gz$");

    final List<NodeLog> pieces = new ArrayList<>();
    /** Whether the year of some event was assumed. */
    boolean yearless;
    /** The files without a line of a known product. */
    final List<Path> foreign = new ArrayList<>();
    /** The products that have a line with the words of an election, but no event for it. */
    final Set<Product> unread = new HashSet<>();

    /** The first runs of NULs within the files. */
    final List<ProductLogs.Hole> holes = new ArrayList<>();

    private final long limit;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Source> sources = new LinkedHashMap<>();
    /** The latest source of each host that has events. */
    private final Map<String, Source> hosts = new HashMap<>();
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
        hosts.clear();
        Wrappers wrappers = new Wrappers();
        int known = pieces.size();
        if (!LogLines.read(log, limit, text -> line(wrappers.unwrap(text)), this::hole)) {
            throw tooLarge("it exceeds " + Numbers.bytes(limit) + " of text");
        }
        sources.values().forEach(Source::close);
        if (pieces.size() == known) {
            foreign.add(log);
        }
    }

    private void hole(long line) {
        if (holes.size() < MOST_HOLES) {
            holes.add(new ProductLogs.Hole(file, line));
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
                String program = group(prefix, "program");
                if (!"systemd".equals(program)) {
                    source(host, host + " " + program).read(line, prefix.end());
                } else if (hosts.containsKey(host)) {
                    hosts.get(host).readForeign(line, prefix.end());
                }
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
        /** The previous line that is not PostgreSQL's, which has two blanks after its level. */
        private String previousOwn = "";
        private int previousOwnStart;
        private boolean showsRoles;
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
            showsRoles = showsRoles || PATTERNS.provesLevelInfo(lower);
            List<Rule> mentioned = mentioned(lower);
            if (!mentioned.isEmpty() && mentioned.stream().allMatch(Rule::foreign)) {
                readForeign(line, start);
                return;
            }
            if (piece == null || !mentioned.isEmpty()) {
                Optional<Message> message = Message.of(line, start, saved);
                message.ifPresent(one -> advance(one.stamp().nanos()));
                boolean understood = message.isPresent()
                        && add(message.get(), message.get().stamp().nanos(), mentioned);
                if (!understood && mentioned.stream().anyMatch(rule -> DECISIVE.contains(rule.kind()))) {
                    unread.add(product);
                }
            }
            if (piece != null) {
                piece.showsRoles |= showsRoles;
            }
            previous = line;
            previousStart = start;
            if (!line.contains(":  ")) {
                previousOwn = line;
                previousOwnStart = start;
            }
        }

        private List<Rule> mentioned(String lower) {
            List<Rule> mentioned = new ArrayList<>(0);
            for (Rule rule : PATTERNS.rules().get(product.rules())) {
                if (lower.contains(rule.has())) {
                    mentioned.add(rule);
                }
            }
            return mentioned;
        }

        /** Reads a line of systemd or PostgreSQL. Its time zone may differ, so it follows the product's last event. */
        void readForeign(String line, int start) {
            List<Rule> rules = mentioned(line.toLowerCase(Locale.ROOT)).stream().filter(Rule::foreign).toList();
            if (piece != null && !rules.isEmpty()) {
                Message.of(line, start, saved).ifPresent(message -> {
                    long later = Math.floorMod(message.stamp().nanos() - piece.last + DISORDER, ZONE_STEP) - DISORDER;
                    add(message, piece.last + Math.max(0, later), rules);
                });
            }
        }

        private void advance(long time) {
            if (piece == null || time < piece.last - DISORDER) {
                backward += piece == null ? 0 : 1;
                piece = new NodeLog(product, host.isEmpty() ? ROTATION.matcher(file.toString()).replaceFirst("") : host,
                        !host.isEmpty(), time);
                pieces.add(piece);
                hosts.put(host, this);
                name("");
            }
            forward += time > piece.last + DISORDER ? 1 : 0;
            piece.last = Math.max(piece.last, time);
        }

        /** Returns whether a rule applied. */
        private boolean add(Message message, long time, List<Rule> rules) {
            boolean applied = false;
            for (Rule rule : rules) {
                Matcher fields = rule.fields().matcher(message.text());
                if (message.own().contains(rule.has()) && fields.find()) {
                    event(rule.kind(), time, message, fields).ifPresent(event -> add(event, fields));
                    yearless |= message.yearless();
                    applied = true;
                }
            }
            return applied;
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
        private Optional<Event> event(Kind kind, long time, Message message, Matcher fields) {
            String term = group(fields, "term");
            String length = group(fields, "length");
            try {
                long nanos = length.isEmpty() ? 0 : Durations.nanos(length, "ns");
                return Optional.of(new Event(kind, time, (int) message.stamp().error(),
                        term.isEmpty() ? 0 : Long.parseLong(term), kind == Kind.DCS_LOST ? silenceBefore(time) : nanos,
                        name(group(fields, "peer"))));
            } catch (IllegalArgumentException damaged) {
                return Optional.empty();
            }
        }

        /** Returns 0 after a line without a time, such as one of a traceback. */
        private long silenceBefore(long time) {
            return Message.of(previousOwn, previousOwnStart, saved).map(line -> time - line.stamp().nanos()).orElse(0L);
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
