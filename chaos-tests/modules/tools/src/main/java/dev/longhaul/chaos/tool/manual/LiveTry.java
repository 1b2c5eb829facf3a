package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.cluster.RequestSession;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.results.record.Masking;
import dev.longhaul.text.UserPaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code systems --try} on a cluster that is up. The secrets stay in the process of {@code up}. */
public final class LiveTry {
    static final String COMMAND = "try";

    private final RequestSession session;
    private final String system;
    private final Optional<String> file;

    /** @param system the argument of {@code up} */
    public LiveTry(RequestSession session, String system) {
        this.session = session;
        this.system = system;
        file = realPath(system);
    }

    private static Optional<String> realPath(String system) {
        try {
            return UserPaths.isPath(system)
                    ? Optional.of(UserPaths.find(system).toRealPath().toString())
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException missing) {
            return Optional.empty();
        }
    }

    /** Tries a file on the cluster that was started from it. Empty if there is none. */
    public static Optional<Reply> ask(ControlDirectory directory, String system) {
        try {
            List<String> running = directory.running();
            return realPath(system).flatMap(path -> running.stream()
                    .map(name -> ControlSocket.ask(directory, Optional.of(name), List.of(COMMAND, path)))
                    .filter(reply -> reply.status() != Reply.INVALID).findFirst());
        } catch (IOException unusable) {
            // No cluster can start with such a directory.
            return Optional.empty();
        }
    }

    Reply handle(List<String> request, String cluster) {
        if (file.isEmpty() || !request.equals(List.of(COMMAND, file.get()))) {
            return Reply.of(Reply.INVALID, cluster + " was started from another file.");
        }
        List<String> lines = new ArrayList<>(
                List.of(system + ": trying the requests on the running cluster " + cluster));
        Optional<String> wrong;
        try {
            wrong = ClusterFailure.whileDoing("trying the requests", () -> session.retry(system, lines::add));
        } catch (IllegalArgumentException invalid) {
            // As an invalid request, this would make the client start a cluster of its own.
            wrong = Optional.of(String.valueOf(invalid.getMessage()));
        }
        lines.add(wrong.map(why -> "FAILED: " + why).orElse("The requests work. To check the whole setup and the"
                + " restarts on a new cluster, run: longhaul systems --try --fresh " + ConfigurationFile.word(system)));
        return Reply.of(wrong.isEmpty() ? Reply.DONE : Reply.UNSUCCESSFUL, Masking.apply(String.join("\n    ", lines)));
    }

    /** Why the cluster is not usable, and what to do. Fails if there is no file to correct. */
    Optional<String> problem() {
        return session.failure().map(why -> why + "\nEdit the file, and try it in another terminal: longhaul systems"
                + " --try "
                + file.map(any -> ConfigurationFile.word(system)).orElseThrow(() -> new ClusterFailure(why)));
    }
}
