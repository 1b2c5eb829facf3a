package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.LogPatterns.Product;
import dev.longhaul.text.BadFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The logs of one cluster. Times are in nanoseconds. */
public final class ProductLogs {
    private static final long MOST_BYTES = 4_000_000_000L;
    private static final int MOST_NODES = 200;
    private static final int HEAD_LINES = 200;
    private static final int STAMP_COLUMN = 80;
    private static final int ENOUGH_LINES = 3;

    private final Product product;
    private final List<String> others;
    private final List<NodeLog> nodes;
    private final NodeLog longest;
    private final boolean yearless;
    private final boolean unread;
    private final List<Path> skipped;
    private final List<Hole> holes;
    private final Members members;

    /** A run of NULs within a file, where lines may be missing. */
    public record Hole(Path file, long line) {}

    /**
     * The settings that apply where a node's log does not state them.
     *
     * @param timeout the election timeout, or Patroni's loop_wait plus retry_timeout
     * @param heartbeat the heartbeat interval, or Patroni's loop_wait
     * @param assumed whether they are only the defaults
     */
    public record Timers(long timeout, long heartbeat, boolean assumed) {}

    ProductLogs(List<Path> files, long limit) {
        LogScanner scanner = new LogScanner(limit);
        files.forEach(scanner::read);
        if (scanner.pieces.isEmpty()) {
            throw new BadFile(files.getFirst()
                    + ": no line of etcd, OpenBao, Vault, Consul or Patroni with a time stamp"
                    + " was found. Pass their logs as text, JSON or CSV. Decompress any format other than gzip.");
        }
        skipped = scanner.foreign;
        holes = scanner.holes;
        List<Product> found = scanner.pieces.stream().map(piece -> piece.product).distinct()
                .sorted(Comparator.comparing(LogPatterns.SHIPPED.products()::indexOf)).toList();
        product = found.get(0);
        others = found.stream().skip(1).map(Product::title).toList();
        yearless = scanner.yearless;
        nodes = NodeLog.join(scanner.pieces.stream().filter(piece -> piece.product == product).toList());
        if (nodes.size() > MOST_NODES) {
            throw new BadFile("the logs are of over " + MOST_NODES + " nodes. Pass those of one cluster's servers.");
        }
        longest = nodes.stream().max(Comparator.comparingLong(node -> node.last - node.first)).orElseThrow();
        Clocks.align(nodes, longest);
        nodes.forEach(NodeLog::separateSetups);
        members = new Members(nodes, product);
        // The earliest versions of hashicorp/raft log no term, without which a win cannot be placed.
        unread = scanner.unread.contains(product) || "hashicorp".equals(product.rules())
                && nodes.stream().flatMap(node -> node.all(Kind.WON)).anyMatch(win -> win.term() == 0);
    }

    /** @throws BadFile if a file is unreadable or too large, or if they are no known logs of one cluster */
    public static ProductLogs read(List<Path> files) {
        return new ProductLogs(files, MOST_BYTES);
    }

    /** Whether a file begins like a log of any program, and not like a configuration file. */
    public static boolean isLog(Path file) {
        List<String> head = new ArrayList<>();
        Wrappers wrappers = new Wrappers();
        if (Files.isRegularFile(file)) {
            LogLines.read(file, (long) HEAD_LINES * LogLines.MOST_LINE,
                    line -> line.isEmpty() || line.startsWith("#")
                            || head.add(wrappers.unwrap(line)) && head.size() < HEAD_LINES);
        }
        long stamped = head.stream().map(Message.STAMP::matcher).filter(Matcher::find)
                .filter(stamp -> stamp.start() < STAMP_COLUMN).count();
        long known = head.stream()
                .filter(line -> LogPatterns.SHIPPED.productOf(line.toLowerCase(Locale.ROOT)).isPresent()
                        && (Message.STAMP.matcher(line).find() || line.contains("\"ts\":")))
                .count();
        // These names get the errors for logs, whatever the content.
        return Files.isRegularFile(file) && file.toString().matches("(?s).*\\.(log|gz|xz|zst|bz2|zip|journal)")
                || known >= ENOUGH_LINES || known > 0 && 2 * known >= head.size()
                || stamped >= ENOUGH_LINES && 2 * stamped >= head.size();
    }

    /** The shipped system that has the product's settings. */
    public String system() {
        return product.system();
    }

    public String title() {
        return product.title();
    }

    /** The other products whose logs were among the files. */
    public List<String> others() {
        return others;
    }

    public List<String> nodes() {
        return nodes.stream().map(node -> node.name).sorted().toList();
    }

    /** The files without a line of a known product. */
    public List<Path> skipped() {
        return skipped;
    }

    public List<Hole> holes() {
        return holes;
    }

    /** The nodes without a log, as the others name them. */
    public List<String> absent() {
        return members.absent;
    }

    /** The nodes whose log has no line of level info. */
    public List<String> terse() {
        return nodes.stream().filter(node -> !node.showsRoles).map(node -> node.name).sorted().toList();
    }

    /** Whether OpenBao or Vault takes a lock of its storage, to which no multiplier applies. */
    public boolean usesLock() {
        return "openbao".equals(product.system()) && LockPeriods.applies(nodes);
    }

    /** Whether Patroni has logged that failsafe_mode is on. */
    public boolean isFailsafe() {
        return nodes.stream().flatMap(node -> node.all(Kind.FAILSAFE)).findAny().isPresent();
    }

    /** The start of the longest log, whose clock all times use. */
    public long first() {
        return longest.first;
    }

    /** Its end, or that of a log which continues it. */
    public long last() {
        return nodes.stream().filter(node -> node.first <= longest.last).mapToLong(node -> node.last).max()
                .orElseThrow();
    }

    /** Whether Longhaul assumed the year of some times. */
    public boolean isYearless() {
        return yearless;
    }

    /** The election timeouts that the logs show, the latest first. */
    public List<Long> timeouts() {
        List<Long> stated = Stream.concat(latest(Kind.TIMEOUT_SETTING), latest(Kind.LEASE_SETTING).map(one -> 2 * one))
                .toList();
        // A leader first reports a silent follower at its lease, which is half the timeout.
        return !stated.isEmpty()
                ? stated
                : latest(Kind.NO_CONTACT).sorted().limit(1)
                        .filter(silence -> silence > HashicorpCauses.LEASE_STEP
                                && silence % HashicorpCauses.LEASE_STEP <= HashicorpCauses.ON_TIME)
                        .map(silence -> 2 * (silence - silence % HashicorpCauses.LEASE_STEP)).toList();
    }

    public Optional<Long> heartbeat() {
        return latest(Kind.HEARTBEAT_SETTING).findFirst();
    }

    private Stream<Long> latest(Kind kind) {
        return nodes.stream().flatMap(node -> node.all(kind)).sorted(Comparator.comparingLong(Event::time).reversed())
                .map(Event::length).filter(length -> length >= Event.MILLI).distinct();
    }

    /** Returns the periods in which no leader served. */
    public History history(Timers timers) {
        return new Outages(nodes, product, usesLock()).of(elections(timers));
    }

    /**
     * Returns the events nearest to a period's start that a reader would look at first.
     *
     * @param previous the time of the previous election, up to which events belong to another period
     */
    public List<Fact> factsNear(Period period, long previous, Timers timers) {
        return Fact.near(nodes, period, previous, timers);
    }

    /** Returns a period for each change of leader, up to the win. */
    History elections(Timers timers) {
        if ("patroni".equals(product.rules())) {
            return new PatroniPeriods(members, timers).history();
        }
        return usesLock()
                ? new LockPeriods(members).history()
                : new RaftPeriods(new RaftCluster(members, isEtcd(), timers)).history();
    }

    private boolean isEtcd() {
        return "etcd".equals(product.rules());
    }

    public Coverage coverage(History history) {
        if (unread) {
            return Coverage.none(Coverage.Limit.UNREAD);
        }
        if (terse().size() == nodes.size()) {
            return Coverage.none(Coverage.Limit.LEVEL);
        }
        List<Period> periods = history.periods();
        long from = periods.stream().mapToLong(Period::time).reduce(first(), Math::min);
        long to = periods.stream().mapToLong(Period::time).reduce(last(), Math::max);
        return isEtcd() ? Coverage.ofAnyLog(periods, from, to) : Coverage.ofAllLogs(members, periods, from, to);
    }
}
