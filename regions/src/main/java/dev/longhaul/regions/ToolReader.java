package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of a tool into a matrix, and decides which sites its hosts stand for. */
final class ToolReader {
    private static final Pattern CONSUL = Pattern
            .compile("^\\s*Estimated (\\S+) <-> (\\S+) rtt: (\\d{1,9}(?:\\.\\d{1,9})?) ms");
    private static final double MOST_LOCAL_MILLIS = 5;

    private ToolReader() {
    }

    /** Returns false if the file is not the output of a known tool. */
    static boolean read(MatrixFile file, List<PingRun> runs, Matrix matrix) {
        if (runs.isEmpty()) {
            return readConsul(file, matrix);
        }
        List<String> unknown = new ArrayList<>();
        for (PingRun run : runs) {
            String from = from(file, run);
            Optional<String> to = to(file, run, runs.get(0));
            Samples samples = run.samples(file.label(), file.interval());
            if (samples.all().isEmpty()) {
                throw file.error(run.line, "this summary has no RTT. Include the line with the minimum and average.");
            }
            if (to.filter(from::equalsIgnoreCase).isPresent() && samples.median().orElse(0) > MOST_LOCAL_MILLIS) {
                throw file.error(run.line, "these pings from " + from + " to " + from + " are too slow to stay within"
                        + " one site. Check 'from', and keep the output of each site in its own file.");
            }
            to.ifPresentOrElse(site -> matrix.add(from, site, samples), () -> unknown.add(host(run)));
            to.filter(site -> !file.isSite(site) || !file.isSite(from)).ifPresent(site -> matrix.note("skipped "
                    + file.name() + " from " + from + " to " + site + ", because the topology has no such link"));
        }
        List<String> hosts = unknown.stream().distinct().toList();
        if (unknown.size() == runs.size()) {
            throw file.error(runs.get(0).line, "cannot determine which site was pinged: " + String.join(", ", hosts)
                    + " is not among the topology's sites. To name the site, " + file.fix(targetKey(hosts))
                    + choices(file));
        }
        if (!hosts.isEmpty()) {
            matrix.note("skipped the pings to " + String.join(", ", hosts) + " in " + file.name()
                    + ". To use them, " + file.fix(hostsKey(hosts)));
        }
        return true;
    }

    private static String from(MatrixFile file, PingRun run) {
        return file.option("from").or(() -> Optional.of(file.site(run.origin)).filter(file::isSite))
                .orElseThrow(() -> file.error(run.line, "the output does not say at which site it was taken. To name"
                        + " the site, " + file.fix("from: SITE"
                                + (file.option("to").isPresent() || site(file, run).isPresent()
                                        ? ""
                                        : ", " + targetKey(List.of(host(run)))))
                        + choices(file)));
    }

    private static Optional<String> to(MatrixFile file, PingRun run, PingRun first) {
        if (file.option("to").isEmpty()) {
            return site(file, run);
        }
        if (!run.names.equals(first.names) && run.names.stream().noneMatch(first.names::contains)) {
            throw file.error(run.line, "'to' names one site, but the file has pings to both " + host(first) + " and "
                    + host(run) + ". Remove 'to', and " + file.fix(hostsKey(List.of(host(first), host(run)))));
        }
        return file.option("to");
    }

    private static Optional<String> site(MatrixFile file, PingRun run) {
        return run.names.stream().filter(name -> file.hosts().containsKey(name) || file.isSite(name)).map(file::site)
                .findFirst();
    }

    private static String host(PingRun run) {
        return run.names.isEmpty() ? "an unnamed host" : run.names.get(0);
    }

    private static String targetKey(List<String> hosts) {
        return hosts.size() == 1 ? "to: SITE" : hostsKey(hosts);
    }

    private static String hostsKey(List<String> hosts) {
        return "hosts: {" + String.join(", ", hosts.stream().map(host -> '"' + host + "\": SITE").toList()) + "}";
    }

    private static String choices(MatrixFile file) {
        return " (SITE is one of " + String.join(", ", file.sites()) + ")";
    }

    /** Each line of {@code consul rtt} names both ends. Consul estimates the RTT, so the lines show no loss. */
    private static boolean readConsul(MatrixFile file, Matrix matrix) {
        boolean any = false;
        int line = 0;
        for (Iterator<String> lines = file.found().text().lines().iterator(); lines.hasNext();) {
            line++;
            Matcher found = CONSUL.matcher(lines.next());
            if (found.lookingAt()) {
                double millis = Double.parseDouble(found.group(3));
                matrix.add(file.site(found.group(1)), file.site(found.group(2)),
                        new Samples(file.label(), line, true).add(Sample.value(millis > 0 ? millis : Double.NaN)));
                any = true;
            }
        }
        return any;
    }
}
