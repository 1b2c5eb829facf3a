package dev.longhaul.node;

import dev.longhaul.node.Slots.Slot;
import dev.longhaul.paxos.Machine;
import dev.longhaul.raft.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/** Operations on keys as the Paxos core sees them: bytes in, bytes out. A key's version is the number of its changes. */
public final class PaxosMachine implements Machine {
    @Override
    public Applied apply(Optional<Bytes> data, long changes, Bytes operation) {
        KeyOperation wanted = Wire.exactly(Unpooled.wrappedBuffer(operation.array()), OperationCodec::read);
        Slot before = data.isPresent() ? new Slot(changes, data.get()) : null;
        if (wanted instanceof KeyOperation.Command command) {
            KeyChange change = KeyChange.of(command, before, changes + 1);
            return new Applied(change.isMade(), Optional.ofNullable(change.after()).map(Slot::value),
                    encode(change.result()));
        }
        return new Applied(false, data, encode(read(data, changes)));
    }

    public static Result read(Optional<Bytes> data, long changes) {
        return data.isPresent() ? new Result.Value(changes, data.get()) : Result.Absent.INSTANCE;
    }

    private static Bytes encode(Result result) {
        int value = result instanceof Result.Value some ? some.value().length() : 0;
        ByteBuf out = Unpooled.buffer(value + Long.SIZE);
        AnswerCodec.writeResult(result, out);
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return Bytes.of(bytes);
    }

    public static Result decode(Bytes result) {
        return Wire.exactly(Unpooled.wrappedBuffer(result.array()), AnswerCodec::readResult);
    }
}
