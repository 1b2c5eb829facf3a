package dev.longhaul.chaos.container.kubernetes;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The ports of every worker. The first leads to the clients' Service, and the others to pods as they are needed. */
public final class Entries {
    /** Kubernetes allocates the first 256 cluster IPs last. The API server and DNS have the 1st and the 10th. */
    static final String ADDRESS = "10.96.0.20";
    private static final int FIRST_PORT = 30_000;
    /** For workloads with several pods on one worker. */
    private static final int SPARE_PORTS = 8;

    private final Set<String> targets = new HashSet<>();
    private String service = "";
    private int port;

    public void connect(String clientsService, int clientsPort) {
        service = clientsService;
        port = clientsPort;
    }

    /** Adds a port for requests to a pod or workload. */
    public void reserve(String target) {
        targets.add(target);
    }

    List<Integer> ports() {
        return IntStream.rangeClosed(FIRST_PORT, FIRST_PORT + targets.size() + SPARE_PORTS).boxed().toList();
    }

    String service() {
        return service;
    }

    String servicePort() {
        return service + ":" + port;
    }

    /** The variable {@code ENTRY} of {@code node.sh}. */
    String variable() {
        return FIRST_PORT + "=" + ADDRESS + ":" + port;
    }
}
