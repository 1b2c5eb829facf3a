package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Sessions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.OptionalLong;

/** Operations as bytes: in the log, and where a follower forwards them. */
public final class OperationCodec {
    private static final byte READ = 1;
    private static final byte PUT = 2;
    private static final byte DELETE = 3;
    private static final byte APPEND = 4;
    private static final byte INCREMENT = 5;
    /** A read that does not go through the log; its answer is an {@link Outcome.Read}. */
    private static final byte READ_BY = 6;
    private static final byte OPEN_SESSION = 7;
    private static final byte CLOSE_SESSION = 8;
    private static final byte ONCE = 9;

    /** Most bytes that an operation adds to its key and value. */
    private static final int OVERHEAD = 64;
    /** Stands for "any version"; versions are not negative. */
    private static final long ANY = -1;

    private OperationCodec() {
    }

    /** The first version of nodes that understands it. */
    static int version(KeyOperation operation) {
        boolean later = operation instanceof KeyOperation.Read read && read.kind() != ReadKind.LOG
                || isOfSession(operation);
        return later ? 2 : Greeting.FIRST;
    }

    /** Whether it is in the log what nodes of version 1 cannot apply. */
    static boolean isOfSession(KeyOperation operation) {
        return operation instanceof KeyOperation.Once || operation instanceof KeyOperation.OpenSession
                || operation instanceof KeyOperation.CloseSession;
    }

    public static Bytes encode(KeyOperation operation) {
        ByteBuf out = Unpooled.buffer(operation.size() + OVERHEAD);
        write(operation, out);
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return Bytes.of(bytes);
    }

    /** @throws BadFrame when they are not exactly one command */
    public static KeyOperation.Command decodeCommand(Bytes bytes) {
        ByteBuf in = Unpooled.wrappedBuffer(bytes.array());
        KeyOperation operation = Wire.exactly(in, OperationCodec::read);
        if (operation instanceof KeyOperation.Command command) {
            return command;
        }
        throw new BadFrame("expected a command, but found a read");
    }

    static void write(KeyOperation operation, ByteBuf out) {
        if (operation instanceof KeyOperation.Read read) {
            boolean log = read.kind() == ReadKind.LOG;
            Wire.writeBytes(read.key(), out.writeByte(log ? READ : READ_BY));
            if (!log) {
                out.writeByte(read.kind().ordinal());
            }
        } else if (operation instanceof KeyOperation.Put put) {
            Wire.writeBytes(put.key(), out.writeByte(PUT));
            Wire.writeBytes(put.value(), out);
            out.writeLong(put.expected().orElse(ANY));
        } else if (operation instanceof KeyOperation.Delete delete) {
            Wire.writeBytes(delete.key(), out.writeByte(DELETE));
            out.writeLong(delete.expected().orElse(ANY));
        } else if (operation instanceof KeyOperation.Append append) {
            Wire.writeBytes(append.key(), out.writeByte(APPEND));
            Wire.writeBytes(append.value(), out);
        } else if (operation instanceof KeyOperation.Increment increment) {
            Wire.writeBytes(increment.key(), out.writeByte(INCREMENT));
            out.writeLong(increment.delta());
        } else if (operation instanceof KeyOperation.Once once) {
            out.writeByte(ONCE).writeLong(once.once().session()).writeLong(once.once().number());
            write(once.command(), out.writeLong(once.once().acknowledged()));
        } else if (operation instanceof KeyOperation.OpenSession) {
            out.writeByte(OPEN_SESSION);
        } else if (operation instanceof KeyOperation.CloseSession close) {
            out.writeByte(CLOSE_SESSION).writeLong(close.session()).writeLong(close.unusedSince());
        } else {
            throw new AssertionError("unhandled " + operation);
        }
    }

    static KeyOperation read(ByteBuf in) {
        byte kind = in.readByte();
        switch (kind) {
            case OPEN_SESSION :
                return KeyOperation.OpenSession.INSTANCE;
            case CLOSE_SESSION :
                return new KeyOperation.CloseSession(Wire.readNatural(in), Wire.readNatural(in));
            case ONCE :
                Sessions.Once once = new Sessions.Once(Wire.readNatural(in), Wire.readNatural(in),
                        Wire.readNatural(in));
                if (ofKey(in.readByte(), in) instanceof KeyOperation.Command command) {
                    return new KeyOperation.Once(once, command);
                }
                throw new BadFrame("expected a command, but found a read");
            default :
                return ofKey(kind, in);
        }
    }

    private static KeyOperation ofKey(byte kind, ByteBuf in) {
        Bytes key = Wire.readBytes(in, KeyOperation.MAX_KEY);
        switch (kind) {
            case READ :
                return new KeyOperation.Read(key);
            case READ_BY :
                return new KeyOperation.Read(key, Wire.readEnum(in, ReadKind.values()));
            case PUT :
                return new KeyOperation.Put(key, Wire.readBytes(in, KeyOperation.MAX_VALUE), version(in));
            case DELETE :
                return new KeyOperation.Delete(key, version(in));
            case APPEND :
                return new KeyOperation.Append(key, Wire.readBytes(in, KeyOperation.MAX_VALUE));
            case INCREMENT :
                return new KeyOperation.Increment(key, in.readLong());
            default :
                throw new BadFrame("operation of unknown kind " + kind);
        }
    }

    private static OptionalLong version(ByteBuf in) {
        long version = in.readLong();
        return version == ANY ? OptionalLong.empty() : OptionalLong.of(version);
    }
}
