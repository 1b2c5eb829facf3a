package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.ClientOperation.Type;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** What the clients of one load have written, so that they can tell when a final read is out of date. */
final class WrittenKeys {
    /** Writes with an unknown outcome are never superseded, so an outage could pile them up. */
    private static final int MAX_CANDIDATES = 64;

    private final Map<String, Key> keys = new HashMap<>();

    /** @param end when it was acknowledged; {@code Long.MAX_VALUE} if its outcome is unknown */
    private record Write(Type type, String value, long end) {}

    private static final class Key {
        /** The writes that may have been the last. */
        private final Deque<Write> candidates = new ArrayDeque<>();
        private long version;
        private long sum;
        private boolean acknowledged;
    }

    void issued(ClientOperation write) {
        keys.computeIfAbsent(write.key, any -> new Key());
    }

    boolean has(String key) {
        return keys.containsKey(key);
    }

    void ended(ClientOperation write, Outcome outcome, Answer answer, long now) {
        Key key = keys.get(write.key);
        if (outcome == Outcome.OK) {
            key.acknowledged = true;
            key.version = Math.max(key.version, answer.version());
            key.sum += write.type == Type.ADD ? Long.parseLong(write.sent) : 0;
            key.candidates.removeIf(earlier -> earlier.end < write.firstSent);
        }
        if (outcome != Outcome.REFUSED) {
            key.candidates.add(new Write(write.type, write.sent, outcome == Outcome.OK ? now : Long.MAX_VALUE));
        }
        if (key.candidates.size() > MAX_CANDIDATES) {
            key.candidates.remove();
        }
    }

    /** Returns whether a read's version proves that it has every acknowledged write. */
    boolean isCurrent(String name, Answer read) {
        return read.version() > 0 && (!has(name) || read.version() >= keys.get(name).version);
    }

    /** Returns whether a read seems to lack an acknowledged write. The checker decides; this only prompts a retry. */
    boolean isOutdated(String name, Answer read) {
        Key key = keys.get(name);
        if (key == null || !key.acknowledged) {
            return false;
        }
        if (read.version() > 0 && key.version > 0) {
            return read.version() < key.version;
        }
        String value = read.done() ? read.body() : "";
        return key.candidates.stream().noneMatch(write -> switch (write.type) {
            case APPEND -> value.contains(write.value);
            case ADD -> value.matches("\\d{1,18}") && Long.parseLong(value) >= key.sum;
            default -> value.equals(write.value);
        });
    }
}
