package dev.longhaul.chaos.simulation;

import dev.longhaul.chaos.workload.Answer;
import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.KeyValueMachine;
import dev.longhaul.node.PaxosMachine;
import dev.longhaul.node.Result;
import dev.longhaul.paxos.Machine;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps the fuzzer's older seeds reproducible. Payload sizes decide how Raft batches entries and splits snapshots, and
 * how long a throttled link takes. The older seeds were recorded with a text format that is shorter than the node's
 * encoding. Their logs and links therefore carry that text as a placeholder. Nothing parses a placeholder: the state
 * machine gets the node's encoding from a table.
 */
final class LegacyPayloads extends Payloads {
    /** Keyed by text, because a string caches its hash code. */
    private final Map<String, Bytes> encodings = new HashMap<>();

    @Override
    Bytes of(KeyOperation operation) {
        return placeholder(text(operation), super.of(operation));
    }

    @Override
    Bytes of(KeyValueMachine.Frozen snapshot) {
        StringBuilder text = new StringBuilder();
        snapshot.slots().forEach((key, slot) -> text.append(key.utf8() + "\n" + slot.version() + "\n"
                + slot.value().length() + "\n" + slot.value().utf8()));
        text.append("\n");
        snapshot.sessions().forEach(session -> {
            text.append(session.id() + "\n" + session.lastUsed() + "\n" + session.acknowledged() + "\n"
                    + session.results().size() + "\n");
            session.results().forEach((number, result) -> text.append(number + "\n" + text(result) + "\n"));
        });
        return placeholder(text.toString(), super.of(snapshot));
    }

    @Override
    Machine paxosMachine() {
        Machine machine = super.paxosMachine();
        return (data, changes, operation) -> {
            Machine.Applied applied = machine.apply(data, changes, unwrap(operation));
            return new Machine.Applied(applied.changed(), applied.data(),
                    placeholder(text(PaxosMachine.decode(applied.result())), applied.result()));
        };
    }

    @Override
    Bytes unwrap(Bytes payload) {
        return Objects.requireNonNull(encodings.get(payload.utf8()), "no node wrote this payload");
    }

    @Override
    List<Entry> unwrap(List<Entry> entries) {
        return entries.stream().map(entry -> entry.kind() == Entry.Kind.COMMAND
                ? new Entry(entry.index(), entry.term(), entry.kind(), unwrap(entry.command()))
                : entry).toList();
    }

    private Bytes placeholder(String text, Bytes encoding) {
        Bytes placeholder = Bytes.ofUtf8(text);
        encodings.put(placeholder.utf8(), encoding);
        return placeholder;
    }

    private static String text(KeyOperation operation) {
        String key = operation.key().utf8() + "\n";
        if (operation instanceof KeyOperation.Put put) {
            return (put.expected().isEmpty() ? "" : "?" + put.expected().getAsLong() + "\n") + key + put.value().utf8();
        } else if (operation instanceof KeyOperation.Append append) {
            return "+" + key + append.value().utf8();
        } else if (operation instanceof KeyOperation.Increment increment) {
            return "#" + key + increment.delta();
        } else if (operation instanceof KeyOperation.Delete) {
            return "!" + key;
        } else if (operation instanceof KeyOperation.Once once) {
            return "=" + once.once().session() + "/" + once.once().number() + "/" + once.once().acknowledged() + "\n"
                    + text(once.command());
        }
        return operation instanceof KeyOperation.OpenSession ? "@" : "";
    }

    private static String text(Result result) {
        Answer answer = Operations.answer(result, 0);
        return answer.kind() + "\n" + answer.version() + "\n" + answer.body();
    }
}
