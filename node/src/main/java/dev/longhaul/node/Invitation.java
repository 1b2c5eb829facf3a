package dev.longhaul.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.raft.ServerId;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * What a new node learns of the cluster that it joins, from one of its members. It is kept in the data directory, so that the node can be started again by
 * the same command whether that member runs or not.
 *
 * @param config the node's, with the members
 * @param term of the cluster, which the node must not go behind
 * @param committed index of the last entry that was committed: before the node has it, it counts for nothing
 */
record Invitation(NodeConfig config, long term, long committed) {
    private static final String FILE = "joined";
    private static final int PATIENCE_MS = 10_000;
    /** How long a member may look for a leader, ms. */
    private static final int LEADER_WITHIN_MS = 2_000;
    private static final int MOST_BYTES = 1 << 20;
    /** How long a cluster without a leader, or amid a change of members, is asked again, ns. */
    private static final long PATIENCE = 30_000_000_000L;
    /** After this time a member has heard of a removal, ns. */
    private static final long LAG = 3_000_000_000L;
    private static final long PAUSE = 500_000_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @throws BadConfig when no member answers at {@code --join}, or this node is one whose data are gone */
    static Invitation accept(NodeConfig config) throws IOException {
        Path file = config.dataDir().resolve(FILE);
        if (Files.exists(file)) {
            return read(config, Files.readAllBytes(file));
        }
        Address member = config.join().orElseThrow();
        byte[] answer = ask(member, true);
        for (long begun = System.nanoTime(); answer == null; answer = ask(member, true)) {
            long waited = System.nanoTime() - begun;
            if (waited > LAG) {
                refuseIfLost(config, ask(member, false));
            }
            if (waited > PATIENCE) {
                throw new BadConfig("--join " + member + ": the cluster has no leader, so its membership cannot"
                        + " be confirmed. Start a quorum of"
                        + " its members first.");
            }
            LockSupport.parkNanos(PAUSE);
        }
        refuseIfLost(config, answer);
        DataDirectory.make(config.dataDir(), Disk.REAL);
        Path unfinished = file.resolveSibling(FILE + ".tmp");
        Files.write(unfinished, answer, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        return read(config, answer);
    }

    private static void refuseIfLost(NodeConfig config, byte[] told) throws IOException {
        if (told != null && members(told).containsKey(config.id()) && isEmpty(config.dataDir())) {
            Address member = config.join().orElseThrow();
            throw new BadConfig("--join " + member + ": node " + config.id() + " is already a member, but --data-dir "
                    + config.dataDir()
                    + " is empty. Use another ID, or the original data directory of this node. If the data is lost,"
                    + " remove the member first: curl -L -X DELETE http://" + member + "/members/"
                    + config.id());
        }
    }

    /** What storage found, and what this node must not forget over a restart. */
    FileStorage.Opened remind(FileStorage.Opened found) {
        return new FileStorage.Opened(found.storage(), found.recovered().joining(term, committed));
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    private static Invitation read(NodeConfig config, byte[] told) throws IOException {
        SortedMap<ServerId, Address> others = members(told);
        others.remove(config.id());
        JsonNode facts = JSON.readTree(told);
        return new Invitation(config.joining(facts.path("cluster").intValue(), others), facts.path("term").longValue(),
                facts.path("committed").longValue());
    }

    private static SortedMap<ServerId, Address> members(byte[] told) throws IOException {
        SortedMap<ServerId, Address> members = new TreeMap<>();
        for (JsonNode one : JSON.readTree(told).path("members")) {
            Address address = Address.parse(one.path("address").asText());
            if (address != null) {
                members.put(new ServerId(one.path("id").intValue()), address);
            }
        }
        return members;
    }

    /** @param settled what all agree on, null when that cannot be said yet; else what this member knows */
    private static byte[] ask(Address member, boolean settled) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI
                .create("http://" + member + "/members?settled=" + settled)
                .toURL()
                .openConnection();
        connection.setConnectTimeout(PATIENCE_MS);
        connection.setReadTimeout(PATIENCE_MS);
        connection.setRequestProperty(Submitter.TIMEOUT, Integer.toString(LEADER_WITHIN_MS));
        try {
            if (connection.getResponseCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                return null;
            }
            try (InputStream body = connection.getInputStream()) {
                return body.readNBytes(MOST_BYTES);
            }
        } catch (FileNotFoundException e) {
            throw new BadConfig("--join " + member + ": the server at this address does not support joining. If"
                    + " it is an older Longhaul node,"
                    + " first upgrade all members, one at a time.");
        } catch (IOException e) {
            throw new BadConfig("--join " + member + ": no member responds at this address (" + e.getMessage()
                    + "). Use the REST address of a running member.");
        } finally {
            connection.disconnect();
        }
    }
}
