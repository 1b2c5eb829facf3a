package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.Access.Answer;
import java.time.Duration;

/**
 * A secret in a key-value store. Overwriting the secret revokes its old value.
 *
 * @param local whether to use local reads, which may be stale
 */
public record StoredSecret(Writer writer, Reader reader, boolean local) implements Withdrawable {
    private static final String OLD = "old";
    private static final String NEW = "new";

    /** Writes a key at a node, and returns whether the node acknowledged the write. */
    public interface Writer {
        boolean put(int node, String key, String value, Duration timeout) throws InterruptedException;
    }

    /** Reads a key at a node, and returns an empty string if the node returned no value. */
    public interface Reader {
        String get(int node, String key, boolean local, Duration timeout) throws InterruptedException;
    }

    @Override
    public String kind() {
        return local ? "local" : "secret";
    }

    @Override
    public boolean grant(int leader, String name, Duration patience) throws InterruptedException {
        return writer.put(leader, name, OLD, patience);
    }

    @Override
    public boolean withdraw(int leader, String name, Duration patience) throws InterruptedException {
        return writer.put(leader, name, NEW, patience);
    }

    @Override
    public Answer use(int node, String name, Duration patience) throws InterruptedException {
        String value = reader.get(node, name, local, patience);
        return value.equals(OLD) ? Answer.HONOURED : value.equals(NEW) ? Answer.REFUSED : Answer.NONE;
    }
}
