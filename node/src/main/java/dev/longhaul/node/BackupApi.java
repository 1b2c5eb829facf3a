package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ReadKind;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * {@code GET /snapshot} sends a backup of all keys, which {@link Restore} turns into a new cluster.
 * {@code POST /snapshot} compacts this node's log.
 */
final class BackupApi {
    private static final Bytes ANY_KEY = Bytes.ofUtf8("snapshot");

    private final Inbox inbox;
    private final Submitter submitter;
    /** Each backup takes disk space until it has been sent. */
    private final AtomicBoolean busy = new AtomicBoolean();

    BackupApi(Inbox inbox, Submitter submitter) {
        this.inbox = inbox;
        this.submitter = submitter;
    }

    void handle(RestRequest request, Consumer<FullHttpResponse> sink) {
        if (request.method().equals("POST")) {
            compact(sink);
        } else if (!request.method().equals("GET")) {
            sink.accept(RestAnswer.methodNotAllowed(request.method(), "GET, POST"));
        } else if (request.flag("stale")) {
            take(sink);
        } else {
            // After a follower read, this node has applied every write that was acknowledged before the request.
            submitter.submit(request, new KeyOperation.Read(ANY_KEY, ReadKind.FOLLOWER), read -> {
                if (read.status().equals(HttpResponseStatus.OK) || read.status().equals(HttpResponseStatus.NOT_FOUND)) {
                    read.release();
                    take(sink);
                } else {
                    sink.accept(read);
                }
            });
        }
    }

    private void compact(Consumer<FullHttpResponse> sink) {
        if (!inbox.offer(new Work.Compact(index -> sink
                .accept(RestAnswer.json(HttpResponseStatus.ACCEPTED, out -> out.writeNumberField("index", index)))))) {
            sink.accept(RestAnswer.tryAgain("too busy"));
        }
    }

    private void take(Consumer<FullHttpResponse> sink) {
        if (!busy.compareAndSet(false, true)) {
            sink.accept(RestAnswer.tryAgain("this node is already sending a backup"));
            return;
        }
        Runnable ended = () -> busy.set(false);
        Work.Backup backup = new Work.Backup(file -> sink.accept(new BackupResponse(file, ended)), reason -> {
            ended.run();
            sink.accept(RestAnswer.error(HttpResponseStatus.INSUFFICIENT_STORAGE,
                    "cannot write the backup to the data directory: " + reason,
                    "free some disk space, or request the backup from another node"));
        });
        if (!inbox.offer(backup)) {
            ended.run();
            sink.accept(RestAnswer.tryAgain("too busy"));
        }
    }
}
