package dev.longhaul.node;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.longhaul.paxos.ServerView.Abstention;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a node says of itself, in {@code /status} and in the first line of {@code /events}.
 *
 * @param rest where clients reach it, with the port it really has
 * @param peerListen where the other members reach it, likewise
 * @param bootId of the kernel: nodes that share it share the clock of {@link System#nanoTime}
 * @param startedAt by that clock
 * @param rehearsed whether it has played its {@link Rehearsal}
 * @param distances to the other members
 */
record NodeFacts(NodeConfig config, Address rest, Address peerListen, String bootId, long startedAt,
        BooleanSupplier rehearsed, Supplier<PeerDistances.Found> distances) {
    /** The kernel's, or "unknown" where it has none. */
    static String readBootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return "unknown";
        }
    }

    /**
     * The first line of {@code /events}. {@code now} is this node's {@link System#nanoTime} when the line was written, {@code boot_id} names
     * the kernel whose clock that is; all stamps of the feed are of this clock.
     */
    byte[] hello() {
        return Json.object(out -> {
            out.writeNumberField("at", System.nanoTime());
            out.writeStringField("type", "hello");
            out.writeNumberField("id", config.id().value());
            writeProcess(out);
            out.writeNumberField("now", System.nanoTime());
            out.writeNumberField("started_at", startedAt);
        });
    }

    private void writeProcess(JsonGenerator out) throws IOException {
        out.writeNumberField("pid", ProcessHandle.current().pid());
        out.writeStringField("boot_id", bootId);
    }

    /**
     * {@code GET /status}. As in {@link #hello}, {@code now} and {@code boot_id} tell the clock: whoever asks from another kernel asks a
     * few times, and by the answer with the shortest round trip knows the offset of the two clocks to within that round trip. Until
     * {@code rehearsed} is true its first election could be slow for reasons that are not the network. A node with {@code waits_for} does not vote yet. The other
     * fields are older by what an answer waits for the event loop; {@code now} is written last.
     */
    void writeStatus(JsonGenerator out, ServerView view, int snapshotsInstalled, Peers peers) throws IOException {
        out.writeNumberField("id", config.id().value());
        out.writeStringField("state", view.role().text());
        out.writeNumberField("current_term", view.currentTerm());
        EventFeed.writeId(out, "voted_for", view.votedFor());
        EventFeed.writeId(out, "leader", view.leader());
        out.writeNumberField("commit_index", view.commitIndex());
        out.writeNumberField("last_applied", view.lastApplied());
        out.writeNumberField("last_log_index", view.lastLogIndex());
        out.writeNumberField("last_log_term", view.lastLogTerm());
        out.writeNumberField("snapshot_index", view.snapshotIndex());
        out.writeNumberField("snapshots_installed", snapshotsInstalled);
        if (view.abstention().isPresent()) {
            out.writeStringField("waits_for",
                    NonVoterNotice.text(config.dataDir(), view.abstention().get(), view.leader()));
        }
        writeOptions(out, view);
        out.writeObjectFieldStart("match_index");
        for (var match : view.matchIndex().entrySet()) {
            out.writeNumberField(match.getKey().toString(), match.getValue());
        }
        out.writeEndObject();
        writeNode(out, peers);
    }

    /** The same of a node of Paxos: conflicts in the place of term and leader, and {@code keys} with those that were deleted. */
    void writeStatus(JsonGenerator out, dev.longhaul.paxos.ServerView view, Peers peers) throws IOException {
        out.writeNumberField("id", config.id().value());
        out.writeStringField("protocol", "paxos");
        out.writeStringField("state", view.abstention() == Abstention.NONE ? "Peer" : "Waiting");
        Optional<String> waitsFor = PaxosLoop.waitsFor(config, view.abstention());
        if (waitsFor.isPresent()) {
            out.writeStringField("waits_for", waitsFor.get());
        }
        out.writeNumberField("keys", view.keys());
        out.writeStringField("on_conflict", ConfigReader.text(config.paxos().orElseThrow()));
        out.writeObjectFieldStart("conflicts");
        out.writeNumberField("second_round_trips", view.conflicts().prepared());
        out.writeNumberField("refused", view.conflicts().refused());
        out.writeNumberField("finished_for_others", view.conflicts().finished());
        out.writeNumberField("handed_on", view.conflicts().handedOn());
        out.writeNumberField("taken_back", view.conflicts().takenBack());
        out.writeEndObject();
        out.writeNumberField("seed", config.seed());
        writeMembers(out, config.peers().keySet());
        writeNode(out, peers);
    }

    private static void writeMembers(JsonGenerator out, Collection<ServerId> members) throws IOException {
        out.writeArrayFieldStart("members");
        for (ServerId member : members) {
            out.writeNumber(member.value());
        }
        out.writeEndArray();
    }

    private void writeNode(JsonGenerator out, Peers peers) throws IOException {
        writeProcess(out);
        out.writeNumberField("uptime_ms", (System.nanoTime() - startedAt) / 1_000_000);
        out.writeBooleanField("rehearsed", rehearsed.getAsBoolean());
        out.writeStringField("rest", rest.toString());
        out.writeStringField("peer_listen", peerListen.toString());
        writeTraffic(out, peers.traffic());
        out.writeObjectFieldStart("versions");
        for (var told : peers.versions().entrySet()) {
            out.writeNumberField(told.getKey().toString(), told.getValue());
        }
        out.writeEndObject();
        writeDistances(out, distances.get());
        out.writeNumberField("now", System.nanoTime());
    }

    private void writeOptions(JsonGenerator out, ServerView view) throws IOException {
        Options options = config.options();
        out.writeArrayFieldStart("election_timeout_ms");
        out.writeNumber(new BigDecimal(ConfigReader.ms(view.electionTimeoutMin())));
        out.writeNumber(new BigDecimal(ConfigReader.ms(view.electionTimeoutMax())));
        out.writeEndArray();
        out.writeNumberField("heartbeat_ms", new BigDecimal(ConfigReader.ms(options.heartbeat())));
        out.writeStringField("election_timer", options.electionTimer().text());
        out.writeArrayFieldStart("protection");
        for (String name : config.protection()) {
            out.writeString(name);
        }
        out.writeEndArray();
        out.writeNumberField("seed", config.seed());
        writeMembers(out, view.configuration().members().keySet());
    }

    /** {@code warning} is there only when something is wrong. */
    private static void writeDistances(JsonGenerator out, PeerDistances.Found found) throws IOException {
        out.writeObjectFieldStart("round_trip_ms");
        for (var roundTrip : found.roundTrips().entrySet()) {
            out.writeNumberField(roundTrip.getKey().toString(), BigDecimal.valueOf(roundTrip.getValue() / 1000, 3));
        }
        out.writeEndObject();
        if (found.misfit().isPresent()) {
            out.writeStringField("warning", found.misfit().get());
        }
    }

    private static void writeTraffic(JsonGenerator out, SortedMap<ServerId, PeerTraffic> traffic) throws IOException {
        out.writeObjectFieldStart("traffic");
        for (var sent : traffic.entrySet()) {
            out.writeObjectFieldStart(sent.getKey().toString());
            out.writeNumberField("messages", sent.getValue().messages());
            out.writeNumberField("bytes", sent.getValue().bytes());
            out.writeNumberField("dropped", sent.getValue().droppedFrames());
            out.writeEndObject();
        }
        out.writeEndObject();
    }
}
