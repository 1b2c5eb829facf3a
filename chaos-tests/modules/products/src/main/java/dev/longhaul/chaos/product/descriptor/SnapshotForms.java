package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the key {@code snapshots} of a descriptor. */
final class SnapshotForms {

    private static final int MAX_STEPS = 100;
    private static final List<String> STEP = SystemReader.STEP.stream()
            .filter(key -> !List.of("restart", "restored", "every", "if").contains(key)).toList();
    /** These steps have a fixed recipient. */
    private static final List<String> DIRECTED_STEP = STEP.stream().filter(key -> !key.equals("at")).toList();

    /** The variables of a node, and the secrets that the steps so far have kept. */
    private final Set<String> known;

    private SnapshotForms(Set<String> known) {
        this.known = new HashSet<>(known);
    }

    static Optional<Snapshots> read(Fields descriptor, Set<String> known) {
        if (!descriptor.has(Snapshots.KEY)
                || descriptor.value(Snapshots.KEY) instanceof Yaml.Scalar word && word.text().equals("none")) {
            return Optional.empty();
        }
        Fields all = descriptor.fields(Snapshots.KEY, "applied", "installed", "catchUp", "replace", "restore");
        Fields applied = all.fields("applied", Filling.requestWith("value"));
        return Optional.of(new Snapshots(RequestForms.step(applied, known), Forms.pointer(applied, "value"),
                Forms.optional(all, "installed", key -> Forms.pattern(all, key)),
                Forms.optional(all, "catchUp", key -> catchUp(all.fields(key, "writes", "pause", "arguments", "text"))),
                Forms.optional(all, "replace", key -> new SnapshotForms(known)
                        .replace(all.fields(key, "target", "before", "arguments", "after"))),
                Forms.optional(all, "restore", key -> new SnapshotForms(known)
                        .restore(all.fields(key, "backup", "prepare", "before", "upload", "after")))));
    }

    private static Snapshots.CatchUp catchUp(Fields fields) {
        return new Snapshots.CatchUp((int) fields.whole("writes", 1, 10_000_000),
                fields.has("pause") ? fields.duration("pause", 1_000_000, 600_000_000_000L) : 0,
                Forms.templates(fields, "arguments", List.of()), fields.has("text") ? Forms.whole(fields, "text") : "");
    }

    private Snapshots.Replace replace(Fields fields) {
        return new Snapshots.Replace(
                Forms.optional(fields, "target", key -> step(fields.fields(key, DIRECTED_STEP.toArray(String[]::new)))),
                steps(fields, "before", DIRECTED_STEP), Forms.templates(fields, "arguments", known),
                steps(fields, "after", DIRECTED_STEP));
    }

    private Snapshots.Restore restore(Fields fields) {
        if (!fields.has("prepare") && !fields.has("upload")) {
            throw fields.error("backup", "nothing restores this backup. Add 'prepare' or 'upload'.");
        }
        Fields backup = fields.fields("backup", Filling.requestWith("chunks"));
        return new Snapshots.Restore(http(backup), RequestForms.place(backup, "chunks"),
                Forms.templates(fields, "prepare", Filling.with(known, Snapshots.BACKUP)),
                steps(fields, "before", STEP),
                Forms.optional(fields, "upload", key -> http(fields.fields(key, "ask", "headers"))),
                steps(fields, "after", STEP));
    }

    private Ask http(Fields request) {
        if (RequestForms.protocol(request) != Protocols.of("GET")) {
            throw request.error("ask", "only HTTP can carry a backup. Use a request such as GET /snapshot.");
        }
        // In an upload, curl's @FILE is the backup.
        return RequestForms.isCurl(request) && !request.has("body")
                ? new CurlCommand(request, known, Optional.of(Template.of("", known))).read(Map.of())
                : RequestForms.step(request, known);
    }

    private List<SetUpStep> steps(Fields fields, String key, List<String> keys) {
        List<SetUpStep> steps = new ArrayList<>();
        if (fields.has(key)) {
            fields.list(key, 1, MAX_STEPS, keys).forEach(step -> steps.add(step(step)));
        }
        return List.copyOf(steps);
    }

    private SetUpStep step(Fields fields) {
        SetUpStep step = SystemReader.step(fields, known);
        step.keep().keySet().forEach(name -> known.add(Template.SECRET + name));
        return step;
    }
}
