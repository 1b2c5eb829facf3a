package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.descriptor.ManualTask.At;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what people have to do for a system. */
final class ManualForms {
    private static final List<String> KEYS = List.of("step", "for", "after", "at", "of", "most", "run", "prints",
            "within");
    private static final int MOST = 50;
    /** The ways of losing the active node that every system goes through. */
    private static final Set<FaultKind> LOSSES = EnumSet.of(FaultKind.KILL, FaultKind.CUT_OFF, FaultKind.REGION_LOSS);
    private static final List<String> PURPOSES = List.of("recovery", "return");
    private static final List<String> KINDS = Stream.of(FaultKind.values()).map(FaultKind::text).toList();
    private static final List<String> FAULTS = Stream.concat(KINDS.stream(), Stream.of(ManualTask.REGION_CUT_OFF))
            .toList();

    private final List<String> kinds;
    private final Function<String, Collection<String>> names;

    /**
     * @param kinds of processes, the nodes first
     * @param names what texts about a kind can name
     */
    ManualForms(List<String> kinds, Function<String, Collection<String>> names) {
        this.kinds = kinds;
        this.names = names;
    }

    /** Those under {@code steps}, in their order; none where the key is missing. */
    List<ManualTask> read(Fields fields) {
        return fields.has("steps") ? fields.list("steps", 1, MOST, KEYS).stream().map(this::task).toList() : List.of();
    }

    Optional<Procedures.Placement> placement(Fields fields) {
        return Forms.optional(fields, "placement", key -> {
            Fields placement = fields.fields(key, "of", "sharedRegion", "run", "if");
            String kind = placement.word("of", kinds);
            return new Procedures.Placement(kind, Forms.yes(placement, "sharedRegion"), command(placement, kind),
                    Forms.optional(placement, "if", placement::text));
        });
    }

    private List<Template> command(Fields step, String kind) {
        if (step.value("run") instanceof Yaml.Scalar) {
            throw step.error("run", "must be a list: the program, followed by its arguments");
        }
        return Forms.templates(step, "run", names.apply(kind));
    }

    private ManualTask task(Fields step) {
        String kind = step.has("of") ? step.word("of", kinds) : kinds.get(0);
        Collection<String> known = names.apply(kind);
        return new ManualTask(step.text("step"), Purpose.valueOf(step.word("for", PURPOSES).toUpperCase(Locale.ROOT)),
                step.has("after") ? after(step) : LOSSES,
                step.has("after") && faults(step).contains(ManualTask.REGION_CUT_OFF),
                step.has("at") ? Forms.constant(step, "at", At.class) : At.LEFT, kind,
                Forms.templates(step, "most", known), command(step, kind),
                Forms.optional(step, "prints", key -> Forms.pattern(step, key)),
                Forms.within(step));
    }

    private static List<String> faults(Fields step) {
        List<String> faults = step.texts("after", 1, FAULTS.size());
        faults.stream().filter(fault -> !FAULTS.contains(fault)).findFirst().ifPresent(fault -> {
            throw step.errorAt("after", fault, "unknown fault '" + fault + "'" + Nearest.hint(fault, FAULTS));
        });
        return faults;
    }

    private static Set<FaultKind> after(Fields step) {
        return faults(step).stream().filter(KINDS::contains).map(fault -> FaultKind.values()[KINDS.indexOf(fault)])
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultKind.class)));
    }
}
