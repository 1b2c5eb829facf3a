package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.Result;
import dev.longhaul.raft.Bytes;
import java.util.OptionalLong;

/**
 * Converts a client's call to an operation of the node's state machine, and the result to the client's answer. With a
 * real node, HTTP lies between the two.
 */
final class Operations {
    /** The leader in an answer that names no leader. */
    static final int NOBODY = -1;

    private Operations() {
    }

    /** @throws IllegalArgumentException if the key or value is invalid, which a real node refuses too */
    static KeyOperation.Command command(Call.Write write) {
        Bytes key = Bytes.ofUtf8(write.key());
        if (write instanceof Call.Put put) {
            return new KeyOperation.Put(key, Bytes.ofUtf8(put.value()), OptionalLong.empty());
        } else if (write instanceof Call.PutIf put) {
            return new KeyOperation.Put(key, Bytes.ofUtf8(put.value()), OptionalLong.of(put.version()));
        } else if (write instanceof Call.Append append) {
            return new KeyOperation.Append(key, Bytes.ofUtf8(append.value()));
        } else if (write instanceof Call.Add add) {
            return new KeyOperation.Increment(key, Long.parseLong(add.number()));
        } else if (write instanceof Call.Delete) {
            return new KeyOperation.Delete(key, OptionalLong.empty());
        }
        throw new AssertionError("unhandled " + write);
    }

    /** @param term the node's term, or 0 if the protocol has no terms */
    static Answer answer(Result result, long term) {
        if (result instanceof Result.Written written) {
            return new Answer(Kind.DONE, term, NOBODY, written.version(), "");
        } else if (result instanceof Result.Value value) {
            return new Answer(Kind.DONE, term, NOBODY, value.version(), value.value().utf8());
        } else if (result instanceof Result.Absent) {
            return answer(Kind.ABSENT, term);
        } else if (result instanceof Result.NoSession) {
            return answer(Kind.REFUSED, term);
        } else if (result instanceof Result.Mismatch mismatch) {
            return new Answer(Kind.CONFLICT, term, NOBODY, mismatch.version(), "");
        } else if (result instanceof Result.NotANumber notANumber) {
            return new Answer(Kind.CONFLICT, term, NOBODY, notANumber.version(), "");
        } else if (result instanceof Result.TooLong tooLong) {
            return new Answer(Kind.CONFLICT, term, NOBODY, tooLong.version(), "");
        }
        throw new AssertionError("unhandled " + result);
    }

    /** Returns an answer without a version or a value. */
    static Answer answer(Kind kind, long term) {
        return new Answer(kind, term, NOBODY, 0, "");
    }
}
