package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.aim.SupportAim;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Aliases;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a schedule from YAML, and refuses what could not run, with file, line, column and what would be right. */
public final class ScheduleReader {
    static final String TARGET = "target";
    static final String LINKS = "links";
    static final String END = "end";
    static final String SERVICE = "service ";
    static final int MOST_STEPS = 1000;
    static final long LONGEST = 24 * 3600_000_000_000L;
    static final String TOO_LONG = "this step ends more than 24 h after the start, which is the limit of a schedule."
            + " Shorten the times, or split the schedule.";
    private static final String SYSTEM = "system";
    private static final String REMEDY = "remedy";
    /** Keys for what the command line calls otherwise. */
    private static final Map<String, String> PROPERTIES = Map.of(SYSTEM, "systems", "election_timer",
            "node.election-timer", "node_timeouts", "node.timeouts", "preferred_leaders", "node.preferred-leaders");
    private static final List<String> KEYS = Stream
            .concat(Stream.of("title", "world", "timeouts", "protection", "seed", "workload", ApplicationForm.KEY,
                    "length", "schedule", REMEDY),
                    PROPERTIES.keySet().stream().sorted())
            .toList();
    static final List<String> STEP = Stream
            .of(List.of("at", "fault", "for", TARGET, LINKS), StepSites.KEYS, Parameter.keys()).flatMap(List::stream)
            .toList();
    private static final Pattern TARGET_WORDS = Pattern.compile("(?:[Tt]he )?(\\p{L}+)[ :]*(.*)");
    static final List<String> TARGETS = List.of("leader", "follower", "minority", "majority", "all");
    /** How long a schedule goes on after its last step, unless it says so: there is something to see after a fault, too. */
    private static final long AFTERMATH = 2_000_000_000L;

    private final Path file;
    private final Fields fields;
    private final String backend;
    private final Settings settings;
    private final Placement placement;
    private final List<World> worlds;

    private ScheduleReader(Path file, Fields fields, String backend, Placement placement, Settings settings) {
        this.placement = placement;
        this.worlds = new ArrayList<>(placement.worlds());
        this.file = file;
        this.fields = fields;
        this.backend = backend;
        this.settings = settings;
    }

    /**
     * How settings of nodes are read; each throws IllegalArgumentException with what would be right.
     *
     * @param timeouts reads a setting such as {@code 150-300/50}
     * @param protection reads {@code all}, {@code none} or a list
     */
    public record Settings(Function<String, Timeouts> timeouts, Function<String, String> protection) {}

    /**
     * Reads a file.
     *
     * @param backend which is to run it, a name of {@link Backend#names()}: faults that it cannot have are refused
     * @param worlds in which it is to run; empty: the one that the file names
     * @throws ProfileException naming file, line, column, key and what would be right
     */
    public static Scenario read(Path file, String backend, List<World> worlds, Settings settings) {
        return read(file, backend, new Placement(worlds, List.of()), settings);
    }

    /** Reads a file whose steps may also name the services of a Compose project. */
    public static Scenario read(Path file, String backend, Placement placement, Settings settings) {
        return of(file, backend, placement, settings).scenario(true);
    }

    /** Reads a file without its steps, whose targets depend on the system that the rest of the file selects. */
    public static Scenario withoutSteps(Path file, Settings settings) {
        return of(file, Backend.AUTO, new Placement(List.of(), List.of()), settings).scenario(false);
    }

    private static ScheduleReader of(Path file, String backend, Placement placement, Settings settings) {
        return new ScheduleReader(file, Fields.of(file.toString(), "", ShippedScenarios.read(file), KEYS), backend,
                placement, settings);
    }

    static ScheduleReader of(Fields fields, Placement placement) {
        return new ScheduleReader(Path.of(""), fields, Backend.AUTO, placement, null);
    }

    /** Reads a schedule that Longhaul has written itself. */
    public static Schedule parse(String name, String text) {
        return new ScheduleReader(Path.of(name), Fields.of(name, "", Yaml.parse(name, text), KEYS), Backend.AUTO,
                new Placement(List.of(), List.of()), new Settings(null, null)).scenario(true).schedule();
    }

    /** Reads the fault of a step that has no start time. */
    static Fault fault(Fields step, FaultForm form, Placement placement) {
        return of(step, placement).fault(step, form);
    }

    /** One step. */
    static Step step(Fields fields, List<World> worlds, String backend) {
        ScheduleReader reader = new ScheduleReader(Path.of(""), fields, backend, new Placement(worlds, List.of()),
                null);
        if (lastsToTheEnd(fields)) {
            throw fields.error("for", "a sweep has no length, so a fault cannot last to its end. Give a duration.");
        }
        return reader.step(fields);
    }

    /** The form of a word, as {@link Fields#word} understands it. */
    static Optional<FaultForm> form(String word) {
        String name = Aliases.WORDS.resolve(word, FaultForm.ALL.keySet());
        return FaultForm.ALL.values().stream()
                .filter(form -> form.word().replace("_", "").equalsIgnoreCase(name.strip().replaceAll("[-_]", "")))
                .findFirst();
    }

    private static String stem(Path file) {
        return file.getFileName().toString().replaceFirst("(?i)\\.ya?ml$", "");
    }

    private Scenario scenario(boolean withSteps) {
        Optional<World> world = optional("world", this::world);
        if (worlds.isEmpty()) {
            world.ifPresent(worlds::add);
        }
        Optional<Timeouts> setting = hasTerms() ? Optional.empty() : optional("timeouts", settings.timeouts());
        boolean ordered = withSteps
                && fields.list("schedule", 1, MOST_STEPS, List.of()).stream().anyMatch(Procedure::isOperatorStep);
        Procedure procedure = ordered
                ? Procedure.read(fields.list("schedule", 1, MOST_STEPS, Procedure.KEYS), this)
                : Procedure.NONE;
        procedure.requireLength(action -> 0, nodes());
        List<Step> steps = new ArrayList<>(procedure.faults());
        for (Fields step : withSteps && !ordered ? fields.list("schedule", 1, MOST_STEPS, STEP) : List.<Fields>of()) {
            steps.add(step(step));
            if (end(steps.get(steps.size() - 1)) > LONGEST) {
                // Only a warning, because a simulation finishes such a schedule quickly.
                Warnings.add(step.error("at", TOO_LONG).getMessage());
            }
            if (lastsToTheEnd(step) && !fields.has("length")) {
                throw step.error("for", "the fault lasts to the end, but the file does not say when that is. Add"
                        + " 'length' at the top level, such as 'length: 60s'.");
            }
        }
        OptionalLong seed = fields.has("seed")
                ? OptionalLong.of(fields.whole("seed", Long.MIN_VALUE, Long.MAX_VALUE))
                : OptionalLong.empty();
        String name = stem(file);
        String title = fields.has("title") ? fields.text("title") : name;
        Optional<Workload> workload = fields.has("workload")
                ? Optional.of(WorkloadForm.read(fields, "workload"))
                : Optional.empty();
        return new Scenario(new Schedule(name, title, length(steps), steps, workload, procedure), world, setting,
                optional("protection", settings.protection()), seed, properties());
    }

    private boolean hasTerms() {
        return fields.has("timeouts") && Terms.is(fields.words("timeouts"));
    }

    private Map<String, Scenario.Given> properties() {
        Map<String, Scenario.Given> given = ApplicationForm.read(fields);
        if (hasTerms()) {
            given.put("timeouts", new Scenario.Given(fields.words("timeouts"), cure -> fields.error("timeouts", cure)));
        }
        if (fields.has(REMEDY)) {
            Fields remedy = fields.fields(REMEDY, SYSTEM, "text");
            given.put(REMEDY, new Scenario.Given(remedy.text(SYSTEM) + ": " + remedy.text("text"),
                    cure -> fields.error(REMEDY, cure)));
        }
        PROPERTIES.forEach((key, property) -> {
            if (fields.has(key)) {
                String text = fields.words(key);
                given.put(property, new Scenario.Given(key.equals(SYSTEM) && UserPaths.isPath(text)
                        ? UserPaths.find(text, Optional.ofNullable(file.toAbsolutePath().getParent())).toString()
                        : text, cure -> fields.error(key, cure)));
            }
        });
        return given;
    }

    /** A text in a form of its own; what is wrong with it is told at its place. */
    private <T> Optional<T> optional(String key, Function<String, T> read) {
        if (!fields.has(key)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read.apply(fields.words(key)));
        } catch (IllegalArgumentException wrong) {
            throw fields.error(key, wrong.getMessage());
        }
    }

    private World world(String text) {
        if (!UserPaths.isPath(text) && !CloudSites.isList(text)) {
            return World.load(fields.word("world", World.names()));
        }
        try {
            return World.load(text, file);
        } catch (ProfileException wrong) {
            throw fields.error("world", wrong.getMessage());
        }
    }

    private int nodes() {
        return worlds.stream().mapToInt(world -> world.nodes().size()).max().orElse(1);
    }

    private long end(Step step) {
        return step.latest() + Math.max(0, step.lasts()) + (nodes() - 1) * step.each();
    }

    private long length(List<Step> steps) {
        long end = steps.stream().mapToLong(this::end).max().orElse(0);
        if (!fields.has("length")) {
            return end + AFTERMATH;
        }
        long length = fields.duration("length", 1_000_000, LONGEST);
        if (steps.stream().anyMatch(step -> step.lasts() == Schedule.TO_THE_END && step.latest() >= length)) {
            throw fields.error("length", "the schedule ends before a fault with 'for: end' starts. Increase 'length'.");
        }
        if (length < end) {
            throw fields.error("length", "the schedule is too short, because its last step ends at " + Times.text(end)
                    + ". Increase 'length' or remove it.");
        }
        return length;
    }

    private Step step(Fields step) {
        return step(step, step.span("at", 0, LONGEST), false);
    }

    /** Among operator steps, a fault needs no times: it follows the previous step, and lasts until a heal. */
    Step orderedStep(Fields step) {
        return step(step, step.has("at") ? step.span("at", 0, LONGEST) : List.of(0L, 0L), !step.has("for"));
    }

    private Step step(Fields step, List<Long> at, boolean untilHeal) {
        FaultForm form = FaultForm.ALL.get(step.word("fault", List.copyOf(FaultForm.ALL.keySet())));
        form.refusal(backend).ifPresent(why -> {
            throw step.error("fault", why);
        });
        for (String key : step.keys()) {
            if (!List.of("at", "fault", "for").contains(key) && !form.keys().contains(key)
                    && !(form.aimed() && StepSites.KEYS.contains(key))) {
                throw step.error(key, "the fault '" + form.word() + "' does not take this key"
                        + (form.keys().isEmpty()
                                ? ". It takes only 'at' and 'for'."
                                : ". It takes at, for, " + String.join(", ", form.keys()) + "."));
            }
        }
        long lasts = form.restarts() && !step.has("for") ? 0 : untilHeal ? Schedule.TO_THE_END : lasts(step);
        Fault fault = fault(step, form);
        long each = form.word().equals(FaultForm.ROLLING)
                ? step.duration(Parameter.EVERY.key(), 50_000_000, LONGEST)
                : 0;
        return new Step(at.get(0), at.get(1), fault, lasts, each);
    }

    private Fault fault(Fields step, FaultForm form) {
        Target target = form.aimed()
                ? StepSites.read(step).orElseGet(() -> target(step, step.text(TARGET), form))
                : Target.ALL;
        Fault fault = make(step, form, target);
        StepSites.check(step, fault, worlds.stream().map(placement::withSupportingSites).toList());
        SupportAim.refusal(fault).filter(why -> placement.isSupporting(target)).ifPresent(why -> {
            throw step.error(TARGET, why);
        });
        refuseTooFew(step, fault);
        return fault;
    }

    private static Fault make(Fields step, FaultForm form, Target target) {
        Which links = links(step, form);
        Map<Parameter, Number> values = values(step, form);
        try {
            return form.make().make(target, links, values);
        } catch (IllegalArgumentException incompatible) {
            throw step.error("fault", incompatible.getMessage());
        }
    }

    static long lasts(Fields step) {
        return lastsToTheEnd(step) ? Schedule.TO_THE_END : step.duration("for", 1_000_000, LONGEST);
    }

    private static boolean lastsToTheEnd(Fields step) {
        return step.has("for") && step.value("for") instanceof Yaml.Scalar value
                && value.text().strip().equalsIgnoreCase(END);
    }

    private static Map<Parameter, Number> values(Fields step, FaultForm form) {
        if (form.kind() == FaultKind.LOSS && lossHasRate(step)) {
            return Map.of(Parameter.SHARE, Parameter.SHARE.read(step, form.kind()));
        }
        Map<Parameter, Number> values = new EnumMap<>(Parameter.class);
        form.parameters().forEach(parameter -> values.put(parameter, parameter.read(step, form.kind())));
        return values;
    }

    private static boolean lossHasRate(Fields step) {
        boolean rate = step.has(Parameter.SHARE.key());
        if (rate == step.has(Parameter.EVERY.key())) {
            throw step.error("fault", rate
                    ? "the fault 'loss' takes 'rate' or 'every', not both. Remove one of them."
                    : "the fault 'loss' needs an amount. Add 'rate', such as 'rate: 10%', or 'every', the mean time"
                            + " between stalls.");
        }
        return rate;
    }

    private static Which links(Fields step, FaultForm form) {
        return form.links() && step.has(LINKS)
                ? Which.valueOf(step.word(LINKS, Stream.of(Which.values()).map(Which::text).toList())
                        .toUpperCase(Locale.ROOT))
                : Which.AROUND;
    }

    boolean isSupporting(Target target) {
        return placement.isSupporting(target);
    }

    boolean hasServices() {
        return !placement.serviceNames().isEmpty();
    }

    private Target target(Fields step, String text, FaultForm form) {
        // The nearest spelling of "followers" means one node.
        return target(step, text, form, (Action.GROUPS.contains(spelled(text))
                ? ". Only operator steps take it"
                : Nearest.hint(text, TARGETS)) + " (valid targets: " + String.join(", ", TARGETS)
                + ", node N, region NAME, client REGION" + (hasServices() ? ", service NAME)" : ")"));
    }

    /** @param help follows the error for an unknown target */
    Target target(Fields step, String text, FaultForm form, String help) {
        Optional<Target> parsed = service(step, spelled(text))
                .or(() -> Target.parse(Aliases.WORDS.resolve(spelled(text), TARGETS)));
        if (parsed.isEmpty()) {
            throw step.error(TARGET, "unknown target '" + text + "'" + help);
        }
        Target target = parsed.get();
        Optional<Which> links = form.which(links(step, form));
        if (target instanceof Target.Client && !links.equals(Optional.of(Which.AROUND))) {
            throw step.error(TARGET, "this fault cannot target clients. Use 'partition', or a link fault with"
                    + " 'links: around'.");
        }
        if (target instanceof Target.All && !form.links() && links.filter(Which::leadsOut).isPresent()) {
            throw step.error(TARGET, "this fault affects the links between the target and the other nodes, but 'all'"
                    + " leaves no other node. Choose a smaller target.");
        }
        worlds.forEach(world -> refuseAbsent(step, target,
                target instanceof Target.Region ? placement.withSupportingSites(world) : world));
        return target;
    }

    private Optional<Target> service(Fields step, String target) {
        try {
            return Optional.of(target).filter(text -> text.startsWith(SERVICE))
                    .map(text -> placement.service(text.substring(SERVICE.length())));
        } catch (IllegalArgumentException unknown) {
            throw step.error(TARGET, unknown.getMessage());
        }
    }

    /** The word before a name in small letters, and a blank between the two. */
    static String spelled(String target) {
        Matcher words = TARGET_WORDS.matcher(target);
        return words.matches() ? (words.group(1).toLowerCase(Locale.ROOT) + " " + words.group(2)).strip() : target;
    }

    private static void refuseAbsent(Fields step, Target target, World world) {
        if (target instanceof Target.Node node && node.id() >= world.nodes().size()) {
            throw step.error(TARGET, "no such node. Topology " + world.name() + " has nodes 0 to "
                    + (world.nodes().size() - 1) + ".");
        }
        boolean clients = target instanceof Target.Client;
        String region = target instanceof Target.Region named
                ? named.name()
                : target instanceof Target.Client client ? client.region() : null;
        List<String> there = clients ? world.clients() : world.nodes();
        if (region != null && !there.contains(region)) {
            List<String> right = there.stream().distinct().toList();
            throw step.error(TARGET, "topology " + world.name() + " has no " + (clients ? "client" : "node")
                    + " in region '" + region + "'" + Nearest.hint(region, right) + " (valid regions: "
                    + String.join(", ", right) + ")");
        }
        if (target instanceof Target.Minority && world.votingNodes().size() < 3) {
            throw step.error(TARGET, "a minority needs a cluster of at least 3" + (world.hasRoles() ? " voting" : "")
                    + " nodes, but topology " + world.name() + " has " + world.votingNodes().size()
                    + ". Choose another target.");
        }
    }

    private void refuseTooFew(Fields step, Fault fault) {
        boolean ring = fault instanceof Fault.OnLinks on && on.which() == Which.RING;
        int least = Math.max(fault.kind().leastNodes(), ring ? 5 : 1);
        for (World world : worlds) {
            if (world.votingNodes().size() < least) {
                throw step.error("fault", "this fault needs at least " + least + (world.hasRoles() ? " voting" : "")
                        + " nodes, but topology " + world.name() + " has " + world.votingNodes().size()
                        + ". Choose a larger topology.");
            }
        }
    }
}
