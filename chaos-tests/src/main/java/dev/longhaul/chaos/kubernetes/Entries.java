package dev.longhaul.chaos.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** The ports of every worker that lead to a Service or a pod. The first is the one for clients. */
@API(status = API.Status.INTERNAL)
public final class Entries {
    private static final int FIRST_PORT = 30_000;
    /** Kubernetes allocates the first 256 cluster IPs last. The API server and DNS have the 1st and the 10th. */
    private static final int FIRST_ADDRESS = 20;

    private record Entry(String target, int port) {}

    private final List<Entry> all = new ArrayList<>();

    /** Returns the workers' port that leads to this port of a Service or pod. */
    public int add(String target, int port) {
        Entry entry = new Entry(target, port);
        if (!all.contains(entry)) {
            all.add(entry);
        }
        return FIRST_PORT + all.indexOf(entry);
    }

    List<Integer> ports() {
        return IntStream.range(FIRST_PORT, FIRST_PORT + all.size()).boxed().toList();
    }

    List<String> targets() {
        return all.stream().map(Entry::target).distinct().toList();
    }

    List<Integer> portsOf(String target) {
        return all.stream().filter(entry -> entry.target().equals(target)).map(Entry::port).toList();
    }

    /** The cluster IP that the target's Service gets. */
    String address(String target) {
        return "10.96.0." + (FIRST_ADDRESS + targets().indexOf(target));
    }

    /** The variable {@code ENTRIES} of {@code node.sh}. */
    String variable() {
        return all.stream().map(one -> FIRST_PORT + all.indexOf(one) + "=" + address(one.target()) + ":" + one.port())
                .collect(Collectors.joining(" "));
    }
}
