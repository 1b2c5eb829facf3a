package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the output of ping (iputils, macOS, BusyBox, Windows), fping and mtr into runs. Other lines, such
 * as shell prompts and ICMP errors, are skipped.
 */
final class ToolOutput {
    static final String MTR_CSV = "Mtr_Version";
    private static final String NUMBER = "(\\d{1,9}(?:[.,]\\d{1,9})?)";
    private static final String COUNT = "(\\d{1,9})";
    /** A name and, optionally, its address in brackets. */
    private static final String HOST = "([^\\s(]+)(?: ?[(\\[]([^\\s()\\[\\]]+)[)\\]])?";
    private static final String FPING = "^(\\[[\\d.]+] )?(\\S+) +: ";
    /** No tool prints longer lines, except fping -C, and the patterns would be slow on them. */
    private static final int MOST_WIDTH = 300;
    private static final Pattern FPING_LIST = Pattern
            .compile("(\\S++) ++:((?: (?:\\d{1,9}\\.\\d{1,9}|\\d{3,9}|-)){2,}+)");
    /** Windows prints "time<1ms". */
    private static final double BELOW_ONE = 0.5;

    /** @param marker text that every matching line contains; it spares most lines the pattern */
    private record Rule(String marker, Pattern pattern, Consumer<Matcher> action) {
        Rule(String marker, String pattern, Consumer<Matcher> action) {
            this(marker, Pattern.compile(pattern), action);
        }
    }

    private final List<Rule> rules = List.of(
            new Rule(" from ", "(?:bytes|Reply) from " + HOST + "[:,] (?:bytes=\\d+ )?(?:(?:icmp_)?[sr]eq=" + COUNT
                    + " )?(?:\\w+=\\d+ )?time([=<])" + NUMBER + " ?ms", this::reply),
            new Rule("PING", "\\bPING6?(?:\\(.*--> | )" + HOST + "(?=.*bytes|$)", this::header),
            new Rule("Pinging ", "Pinging " + HOST + " .*bytes", this::header),
            new Rule("icmp_seq", "(?:no answer yet for|Request timeout for|From .*) icmp_seq[= ]" + COUNT,
                    found -> timeout(Long.parseLong(found.group(1)))),
            new Rule("Request timed out.", "", found -> timeout(-1)),
            new Rule("General failure.", "", found -> timeout(-1)),
            new Rule("Reply from ", "Reply from \\S+ [^=<]*\\.$", found -> windowsError()),
            new Rule("statistics", "--- (\\S+) ping6? statistics|Ping statistics for (\\S+):", this::statistics),
            new Rule("transmitted", COUNT + " packets transmitted, " + COUNT + " (?:packets )?received(?:.*time "
                    + COUNT + " ?ms)?", found -> counts(found).elapsed = number(found, 3) / 1000),
            new Rule("Sent = ", "Sent = " + COUNT + ", Received = " + COUNT, this::counts),
            new Rule("xmt/rcv", FPING + "xmt/rcv/%loss = " + COUNT + "/" + COUNT + "/(?:.*min/avg/max = " + NUMBER + "/"
                    + NUMBER + ")?", this::fpingSummary),
            new Rule("min/avg/max", "(?:rtt|round-trip) min/avg/max\\S* = " + NUMBER + "/" + NUMBER + "/" + NUMBER
                    + "(?:/" + NUMBER + ")?.* ms",
                    found -> times(number(found, 1), number(found, 2), number(found, 4))),
            new Rule("Minimum = ", "Minimum = " + COUNT + "ms, .*Average = " + COUNT + "ms",
                    found -> times(number(found, 1), Math.max(BELOW_ONE, number(found, 2)), Double.NaN)),
            new Rule(" : [", FPING + "\\[" + COUNT + "], (?:\\d+ bytes, " + NUMBER + " ms|timed out)",
                    this::fpingReply),
            new Rule(MTR_CSV, "^" + MTR_CSV + "[,;]", found -> mtrCsvHeader()),
            new Rule("MTR.", "^MTR\\.", found -> mtrCsvHop()),
            new Rule("Loss%", "^HOST: (\\S+) +(Loss% .*)", this::mtrHeader),
            new Rule(".", "^\\d+\\.(?:\\|--)? +(?:AS\\S+ +)?" + HOST + " +(\\d[\\d.% ]*)$", this::mtrHop),
            new Rule("", "^\\[?(?:\\.{3,}|\u2026)]?$", found -> shortened()));

    private final List<PingRun> runs = new ArrayList<>();
    /** The latest run of each name and address, because the lines of parallel runs interleave. */
    private final Map<String, PingRun> latest = new HashMap<>();
    private PingRun current;
    private String text;
    private int line;
    private String mtrOrigin = "";
    private List<String> mtrColumns = List.of();
    private PingRun lastHop;
    private int lastHopNumber;
    private final Timestamps times;

    private ToolOutput(Timestamps times) {
        this.times = times;
    }

    /** Empty if the file is not the output of a known tool. */
    static List<PingRun> runs(MatrixFile file, Timestamps times) {
        ToolOutput output = new ToolOutput(times);
        file.found().forEachLine(output::read);
        return output.runs.stream().filter(run -> run.hasPings() || run.hasCounts() || run.hasMean()).toList();
    }

    private void read(String one) {
        line++;
        text = one.strip();
        if (text.startsWith("#")) {
            return;
        }
        if (text.length() <= MOST_WIDTH) {
            for (Rule rule : rules) {
                Matcher found = text.contains(rule.marker()) ? rule.pattern().matcher(text) : null;
                if (found != null && found.find()) {
                    rule.action().accept(found);
                    return;
                }
            }
        }
        Matcher list = text.contains(" : ") ? FPING_LIST.matcher(text) : null;
        if (list != null && list.matches()) {
            fpingList(list.group(1), list.group(2).strip().split(" "));
        }
    }

    private void start(List<String> names) {
        // A run that shares only its name with this one may go on at another address.
        names.stream().map(latest::get).filter(run -> run != null && run.names.equals(names))
                .forEach(run -> run.settle(0));
        current = new PingRun(names, line);
        runs.add(current);
        names.forEach(name -> latest.put(name, current));
    }

    private static List<String> names(Matcher found) {
        return Stream.of(found.group(1), found.group(2)).filter(Objects::nonNull).distinct().toList();
    }

    private void header(Matcher found) {
        start(names(found));
    }

    /** Makes the target's latest run current. A reply may carry another name than the header, from reverse DNS. */
    private void select(List<String> names) {
        PingRun known = latest.getOrDefault(names.get(names.size() - 1), latest.get(names.get(0)));
        if (known != null) {
            current = known;
        } else if (current != null && !current.hasCounts() && current.names.size() == 1 && names.size() == 2) {
            // For IPv6, iputils nests the address in the header.
            names.forEach(name -> latest.putIfAbsent(name, current));
        } else {
            start(names);
        }
    }

    private void ping(long sequence, Sample sample) {
        if (!current.accepts(sequence < 0 ? current.next() : sequence)) {
            start(current.names);
        }
        current.add(sequence < 0 ? current.next() : sequence, sample);
    }

    private void reply(Matcher found) {
        if (!text.contains("DUP!")) {
            select(names(found));
            double millis = found.group(4).equals("<") ? number(found, 5) * BELOW_ONE : number(found, 5);
            ping(found.group(3) == null ? -1 : Long.parseLong(found.group(3)),
                    Sample.ping(times.find(line, text.substring(0, found.start())), Math.max(millis, 0.001)));
        }
    }

    /** @param sequence -1 if the line has none */
    private void timeout(long sequence) {
        if (current != null && !current.hasCounts()) {
            current.add(sequence < 0 ? current.next() : sequence, Sample.failed(1));
        }
    }

    /** Windows counts an error such as "Destination host unreachable" as a received packet. */
    private void windowsError() {
        timeout(-1);
        if (current != null) {
            current.errors++;
        }
    }

    private void statistics(Matcher found) {
        String name = found.group(found.group(1) == null ? 2 : 1);
        // macOS names only the address in the header of ping6.
        if (latest.containsKey(name) || current == null || current.hasCounts() || !current.hasPings()) {
            select(List.of(name));
        }
    }

    private PingRun counts(Matcher found) {
        return counts(number(found, 1), number(found, 2));
    }

    private PingRun counts(double sent, double received) {
        if (current == null || current.hasCounts()) {
            start(current == null ? List.of() : current.names);
        }
        current.settle(0);
        current.sent = sent;
        current.received = Math.max(0, received - current.errors);
        return current;
    }

    private void times(double least, double mean, double deviation) {
        if ((current == null || current.hasMean()) && text.matches("(rtt|round-trip) .*")) {
            start(current == null ? List.of() : current.names);
        }
        if (current != null) {
            current.least = least;
            current.mean = mean;
            current.deviation = deviation;
        }
    }

    /** An ellipsis stands for replies that the user left out, so the gap in the sequence numbers is not loss. */
    private void shortened() {
        if (current != null && !current.hasCounts()) {
            start(current.names);
        }
    }

    private void fpingReply(Matcher found) {
        select(List.of(found.group(2)));
        ping(Long.parseLong(found.group(3)), found.group(4) == null
                ? Sample.failed(1)
                : Sample.ping(times.find(line, text.substring(0, found.start(2))), number(found, 4)));
    }

    private void fpingSummary(Matcher found) {
        select(List.of(found.group(2)));
        counts(number(found, 3), number(found, 4));
        times(number(found, 5), number(found, 6), Double.NaN);
    }

    /** Without -q, fping -C has already printed each of these pings. */
    private void fpingList(String host, String[] values) {
        select(List.of(host));
        if (current.hasCounts() || !current.hasPings()) {
            for (String value : values) {
                ping(-1, value.equals("-") ? Sample.failed(1) : Sample.ping(Double.NaN, Double.parseDouble(value)));
            }
        }
        counts(values.length, Stream.of(values).filter(value -> !value.equals("-")).count());
    }

    private void mtrHeader(Matcher found) {
        mtrOrigin = found.group(1);
        mtrColumns = List.of(found.group(2).split(" +"));
        lastHop = null;
    }

    private void mtrCsvHeader() {
        mtrColumns = List.of(text.split("[,;]"));
        lastHop = null;
    }

    private void mtrCsvHop() {
        String[] values = text.split("[,;]");
        Map<String, Double> hop = mtrNumbers(values);
        if (hop.containsKey("Hop") && mtrColumns.contains("Host")) {
            if (hop.get("Hop") < lastHopNumber || hop.get("Hop") == 1) {
                lastHop = null;
            }
            lastHopNumber = hop.get("Hop").intValue();
            addHop(List.of(values[mtrColumns.indexOf("Host")]), hop);
        }
    }

    private void mtrHop(Matcher found) {
        String[] values = found.group(3).replace("%", "").split(" +");
        if (Stream.of(values).allMatch(value -> value.matches(NUMBER))) {
            addHop(names(found), mtrNumbers(values));
        }
    }

    /** The numbers of a row by column; empty if the row does not fit the header. */
    private Map<String, Double> mtrNumbers(String[] values) {
        Map<String, Double> hop = new HashMap<>();
        for (int i = 0; values.length == mtrColumns.size() && i < values.length; i++) {
            if (values[i].matches(NUMBER)) {
                hop.put(mtrColumns.get(i), Double.valueOf(values[i]));
            }
        }
        return hop;
    }

    /** Only the last hop is the target, so each hop replaces the one before it. */
    private void addHop(List<String> names, Map<String, Double> hop) {
        if (hop.keySet().containsAll(List.of("Snt", "Avg", "Loss%"))) {
            if (lastHop != null) {
                runs.remove(runs.lastIndexOf(lastHop));
            }
            start(names);
            lastHop = counts(hop.get("Snt"), Math.round(hop.get("Snt") * (1 - hop.get("Loss%") / 100)));
            lastHop.origin = mtrOrigin;
            times(hop.getOrDefault("Best", Double.NaN), hop.get("Avg"), hop.getOrDefault("StDev", Double.NaN));
        }
    }

    private static double number(Matcher found, int group) {
        return found.group(group) == null ? Double.NaN : Double.parseDouble(found.group(group).replace(',', '.'));
    }
}
