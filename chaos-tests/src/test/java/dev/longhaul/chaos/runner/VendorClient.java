package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.cluster.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The program in {@code src/test/go}, on the links of one client region.
 *
 * @param origin the start of the run, in Unix nanoseconds
 */
record VendorClient(String trial, String region, String mode, Process process, Path output, long origin) {
    /** Writes per second. */
    static final int RATE = 5;

    /** @param longestWait in nanoseconds, from an unserved write until it or a later one succeeded */
    record Result(long failed, long longestWait) {
        Result plus(Result other) {
            return new Result(failed + other.failed, Math.max(longestWait, other.longestWait));
        }
    }

    private record Write(long start, long end, boolean ok) {}

    static VendorClient start(Path program, Cluster cluster, String trial, int client, String mode, Path folder)
            throws IOException {
        ClientSite site = ClientSite.of(cluster.world(), client);
        List<String> command = new ArrayList<>(List.of(program.toString(), mode, Integer.toString(RATE)));
        site.nearest().stream().map(cluster.addresses().get(client)::get)
                .forEach(node -> command.add(node.getHostString() + ":" + node.getPort()));
        Path output = folder.resolve(String.join("-", trial, site.region(), mode));
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // The user's own variables could name another server.
        builder.environment().clear();
        builder.environment().put("BAO_TOKEN", cluster.secrets().getOrDefault("token", ""));
        return new VendorClient(trial, site.region(), mode, builder.start(), output,
                System.currentTimeMillis() * 1_000_000 - cluster.now());
    }

    /** Summarizes the writes that ended between two times of the run. */
    Result between(long from, long to) throws IOException {
        List<Write> writes = Files.readAllLines(output).stream().map(line -> line.split(" "))
                .map(words -> new Write(Long.parseLong(words[0]) - origin, Long.parseLong(words[1]) - origin,
                        Boolean.parseBoolean(words[2])))
                .filter(write -> write.end >= from && write.end <= to)
                .sorted(Comparator.comparingLong(Write::start).reversed()).toList();
        long served = to;
        long longest = writes.isEmpty() ? to - from : 0;
        for (Write write : writes) {
            served = write.ok ? Math.min(served, write.end) : served;
            longest = Math.max(longest, served - write.start);
        }
        return new Result(writes.stream().filter(write -> !write.ok).count(), longest);
    }
}
