package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Sessions;
import java.util.OptionalLong;

/** What a client asks of one key: a {@link Command}, which changes it, or a read; or what it asks of its session. */
public sealed interface KeyOperation {
    /** Most bytes of a key. */
    int MAX_KEY = 512;
    /** Most bytes of a value. */
    int MAX_VALUE = 1 << 20;

    /** 1 to {@link #MAX_KEY} bytes; none where it is about a session. */
    Bytes key();

    /** Bytes of key and value together: what the operation weighs in a queue. */
    default int size() {
        return key().length();
    }

    /** Whether more is held after it than before. */
    default boolean takesRoom() {
        return true;
    }

    /** The value at some moment between request and answer (linearizable). */
    record Read(Bytes key, ReadKind kind) implements KeyOperation {
        public Read {
            checkKey(key);
        }

        /** Through the log. */
        public Read(Bytes key) {
            this(key, ReadKind.LOG);
        }

        @Override
        public boolean takesRoom() {
            return false;
        }
    }

    /** Goes through the log and is applied by every node. */
    sealed interface Command extends KeyOperation {}

    /**
     * Sets the value.
     *
     * @param expected version that the key must have, 0 for none; empty: whatever it has
     */
    record Put(Bytes key, Bytes value, OptionalLong expected) implements Command {
        public Put {
            checkKey(key);
            checkValue(value);
            checkVersion(expected);
        }

        @Override
        public int size() {
            return key.length() + value.length();
        }
    }

    /** Removes the key; {@code expected} as for {@link Put}. */
    record Delete(Bytes key, OptionalLong expected) implements Command {
        public Delete {
            checkKey(key);
            checkVersion(expected);
        }

        @Override
        public boolean takesRoom() {
            return false;
        }
    }

    /** Adds to the end of the value; an absent key counts as empty. */
    record Append(Bytes key, Bytes value) implements Command {
        public Append {
            checkKey(key);
            checkValue(value);
        }

        @Override
        public int size() {
            return key.length() + value.length();
        }
    }

    /** Adds to the value, a decimal number of 64 bits; an absent key counts as 0. */
    record Increment(Bytes key, long delta) implements Command {
        public Increment {
            checkKey(key);
        }
    }

    /** Opens a session, whose id is the version that is written. */
    record OpenSession() implements Command {
        public static final OpenSession INSTANCE = new OpenSession();

        @Override
        public Bytes key() {
            return Bytes.EMPTY;
        }
    }

    /**
     * Closes a session.
     *
     * @param unusedSince index of an entry; only if no later one has used it
     */
    record CloseSession(long session, long unusedSince) implements Command {
        @Override
        public Bytes key() {
            return Bytes.EMPTY;
        }

        @Override
        public boolean takesRoom() {
            return false;
        }
    }

    /** A change of a key that is applied once, however often it comes; see {@link Sessions}. */
    record Once(Sessions.Once once, Command command) implements Command {
        public Once {
            if (command.key().length() == 0 || command instanceof Once) {
                throw new IllegalArgumentException("a session command must modify a key");
            }
        }

        @Override
        public Bytes key() {
            return command.key();
        }

        @Override
        public int size() {
            return command.size();
        }

        @Override
        public boolean takesRoom() {
            return command.takesRoom();
        }
    }

    private static void checkKey(Bytes key) {
        if (key.length() < 1 || key.length() > MAX_KEY) {
            throw new IllegalArgumentException("the key has " + key.length() + " bytes, but must have 1 to " + MAX_KEY);
        }
    }

    private static void checkValue(Bytes value) {
        if (value.length() > MAX_VALUE) {
            throw new IllegalArgumentException(
                    "the value has " + value.length() + " bytes, but the limit is " + MAX_VALUE);
        }
    }

    private static void checkVersion(OptionalLong expected) {
        if (expected.isPresent() && expected.getAsLong() < 0) {
            throw new IllegalArgumentException("version " + expected.getAsLong() + " is negative");
        }
    }
}
