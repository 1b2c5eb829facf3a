package dev.longhaul.chaos.simulation;

import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.KeyValueMachine;
import dev.longhaul.node.OperationCodec;
import dev.longhaul.node.PaxosMachine;
import dev.longhaul.paxos.Machine;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The bytes that simulated logs, disks and links carry for the state machine. They are the node's own encoding, except
 * in the fuzzer's older seeds: see {@link LegacyPayloads}.
 */
sealed class Payloads permits LegacyPayloads {
    Bytes of(KeyOperation operation) {
        return OperationCodec.encode(operation);
    }

    Bytes of(KeyValueMachine.Frozen snapshot) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            snapshot.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.of(bytes.toByteArray());
    }

    /** Returns a state machine for Paxos whose operations and results are payloads. */
    Machine paxosMachine() {
        return new PaxosMachine();
    }

    /** Returns a payload in the node's encoding. */
    Bytes unwrap(Bytes payload) {
        return payload;
    }

    /** Returns entries whose commands are in the node's encoding. */
    List<Entry> unwrap(List<Entry> entries) {
        return entries;
    }
}
