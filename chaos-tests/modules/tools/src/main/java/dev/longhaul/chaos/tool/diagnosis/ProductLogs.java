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
    private final RaftElections raft;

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
        raft = new RaftElections(nodes);
    }

    /** @throws BadFile if a file is unreadable, too large or no known log, or if they are not of one cluster */
    public static ProductLogs read(List<Path> files) {
        return new ProductLogs(files, MOST_BYTES);
    }

    /** Whether a file begins like a log of any program, and not like a configuration file. */
    public static boolean isLog(Path file) {
        List<String> head = new ArrayList<>();
        if (Files.isRegularFile(file)) {
            LogLines.read(file, (long) HEAD_LINES * LogLines.MOST_LINE,
                    line -> line.isEmpty() || line.startsWith("#") || head.add(line) && head.size() < HEAD_LINES);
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

    /** The size of the cluster, as far as the logs show it. */
    public int members() {
        return Math.max(nodes.size(), raft.members());
    }

    /** The start of the longest log, whose clock all times use. */
    public long first() {
        return longest.first;
    }

    public long last() {
        return longest.last;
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

    /** Returns the elections in their order. */
    public List<Election> elections(Timers timers) {
        return switch (product.rules()) {
            case "etcd" -> raft.elections(handover -> new EtcdCauses(raft, handover, timers).find());
            case "hashicorp" -> raft.elections(handover -> new HashicorpCauses(raft, handover, timers).find());
            default -> new PatroniElections(nodes, timers).elections();
        };
    }
}
