package dev.longhaul.chaos.input;

import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.chaos.input.schedule.Procedure;
import dev.longhaul.chaos.input.schedule.ProcedureCheck;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings and the schedules of the Maintenance suite, which follow a system's procedure {@code restart}. */
public final class Maintenance {

    static final Setting<String> TO = image("to")
            .help("[Rehearses a rolling upgrade](../guides/rehearse-an-upgrade.md) to this image. Selects the"
                    + " Maintenance suite.");
    static final Setting<String> FROM = image("from").shownDefault("the system's")
            .help("The image with which the nodes start.");
    static final Setting<String> REMEDY = Setting.of("Maintenance", "remedy", "TEXT", (name, text) -> {
        if (!text.matches("\\S+: .+")) {
            throw new BadChoice(name, text,
                    "invalid remedy. Name a system and say in one line what it changes, as in 'openbao: Use"
                            + " auto-unseal.'");
        }
        return text;
    }).refusedIn(Mode.CHAOS, "chaos mode runs no operator steps. Use 'longhaul run'.")
            .help("`SYSTEM: TEXT`. Names the system of the run that is the [remedy](procedures.md#remedies) for"
                    + " the others.");
    static final List<Setting<?>> SETTINGS = List.of(FROM, TO, REMEDY);

    private static final String RESTART = """
            title: Rolling restart
            schedule:
              - {do: procedure, name: restart, target: all}
            """;
    private static final String UPGRADE = """
            title: Rolling upgrade
            schedule:
              - {do: procedure, name: restart, target: follower, image: "%1$s"}
              - {do: wait, for: 3s}
              - {fault: kill, target: leader}
              - {do: wait, until: leader}
              - {do: wait, for: 5s}
              - {do: start}
              - {do: wait}
              - {do: procedure, name: caught-up, target: followers, optional: yes}
              - {do: procedure, name: restart, target: all, image: "%1$s"}
            """;

    private Maintenance() {
    }

    private static Setting<String> image(String end) {
        String why = "this property applies to the Maintenance suite, on a cluster that Longhaul starts. In a"
                + " scenario, give a step the key 'image'.";
        return Setting.of("Maintenance", "upgrade." + end, "IMAGE", (name, text) -> {
            if (!text.matches(ImageNames.VALID)) {
                throw new BadChoice(name, text, "invalid image name. Use a name such as openbao/openbao:2.7.2.");
            }
            return text;
        }).refusedIn(Mode.CHAOS, why).refusedIn(Mode.SCENARIO, why).refusedIn(Mode.EXISTING_CLUSTER, why);
    }

    /** Selects the suite for an upgrade. */
    static void imply(SettingValues values) {
        if (values.has(TO)) {
            values.defaultTo(Settings.SUITES, Suite.MAINTENANCE.text());
            if (!isChosen(values)) {
                values.set(Settings.SUITES, values.text(Settings.SUITES) + "," + Suite.MAINTENANCE.text());
            }
        }
        if (values.has(Settings.INSTALLATION) && (values.has(TO) || values.has(Settings.SUITES) && isChosen(values))) {
            throw values.error(Settings.SUITES,
                    "procedures never run on an existing cluster. Remove the Maintenance suite.");
        }
    }

    public static boolean isChosen(SettingValues values) {
        return values.get(Settings.SUITES).contains(Suite.MAINTENANCE);
    }

    static Optional<ScheduleChoice> schedule(SettingValues values) {
        return Optional.of(values).filter(Maintenance::isChosen).map(any -> new ScheduleChoice.Given(values.find(TO)
                .map(image -> ScheduleReader.parse("rolling-upgrade", UPGRADE.formatted(image)))
                .orElseGet(() -> ScheduleReader.parse("rolling-restart", RESTART))));
    }

    /** Returns the systems with the image of {@link #FROM}. */
    static List<SystemChoice> apply(SettingValues values, List<SystemChoice> systems) {
        long images = systems.stream().filter(system -> !system.isBuiltIn())
                .flatMap(system -> system.described().orElseThrow().images().stream().limit(1)).distinct().count();
        if (images != 1 && (values.has(FROM) || values.has(TO))) {
            throw values.error(values.has(TO) ? TO : FROM,
                    "an image belongs to one product. Select it with -Dsystems.");
        }
        return values.find(FROM).map(image -> systems.stream().map(system -> {
            if (!system.services().isEmpty()) {
                throw values.error(FROM, "the project's file sets its images. Use its key 'images'.");
            }
            return system.isBuiltIn()
                    ? system
                    : new SystemChoice(system.described().map(one -> one.withImage(image)),
                            system.timeouts(), system.option(), system.timer(), system.timersOnly(), system.fill());
        }).toList()).orElse(systems);
    }

    /** Returns why a system cannot run a schedule's operator steps. */
    public static Optional<String> refusal(SystemChoice system, ScheduleChoice choice) {
        Procedure procedure = procedure(choice);
        if (!isOperable(system)) {
            return procedure.isEmpty() ? Optional.empty() : Optional.of(ProcedureCheck.UNSUPPORTED);
        }
        return procedure.actions().stream()
                .filter(action -> ProcedureCheck.missing(action, system.described().orElseThrow()).isPresent())
                .findFirst().map(action -> system.name() + " has no procedure '" + action.fields().text("name")
                        + "' under 'procedures'");
    }

    private static Procedure procedure(ScheduleChoice choice) {
        return choice instanceof ScheduleChoice.Given given ? given.schedule().procedure() : Procedure.NONE;
    }

    private static boolean isOperable(SystemChoice system) {
        return !system.isBuiltIn();
    }

    /** Checks the operator steps that a run executes, and returns them. */
    static List<Action> steps(List<SystemChoice> systems, List<World> worlds, List<ScheduleChoice> schedules) {
        List<Action> steps = new ArrayList<>();
        for (ScheduleChoice choice : schedules) {
            systems.stream().filter(system -> !procedure(choice).isEmpty() && refusal(system, choice).isEmpty())
                    .forEach(system -> worlds.stream().filter(choice::isFor).forEach(world -> steps.addAll(
                            ProcedureCheck.of(procedure(choice), system.described().orElseThrow(),
                                    system.place(world)))));
        }
        return steps;
    }

    /** Refuses operator steps that no system of the run can take, and gives the others a light workload. */
    static void check(SettingValues values, List<SystemChoice> systems, List<World> worlds,
            List<ScheduleChoice> schedules) {
        for (ScheduleChoice choice : schedules) {
            if (!procedure(choice).isEmpty()) {
                // Starting containers loads the host, and a backlog of requests would then look like an outage.
                values.defaultTo(Settings.CLIENT_RATE, "5");
            }
            if (systems.stream().allMatch(system -> refusal(system, choice).isPresent())) {
                if (isOperable(systems.get(0)) && !isChosen(values)) {
                    // The user's own file has a line to name.
                    ProcedureCheck.of(procedure(choice), systems.get(0).described().orElseThrow(),
                            systems.get(0).place(worlds.get(0)));
                }
                throw new BadChoice(Settings.SYSTEMS.name(), systems.get(0).name(),
                        refusal(systems.get(0), choice).orElseThrow() + ". See docs/reference/procedures.md.");
            }
        }
        steps(systems, worlds, schedules);
        systems.stream().filter(Maintenance::isOperable)
                .forEach(system -> ProcedureCheck.warnings(system.described().orElseThrow()).forEach(Warnings::add));
    }

    /** Returns an error if the remedy names no system of the run. */
    static Optional<String> unknownRemedy(SettingValues values, List<SystemChoice> systems) {
        List<String> names = systems.stream().map(SystemChoice::name).toList();
        return values.find(REMEDY).map(text -> text.split(": ", 2)[0]).filter(name -> !names.contains(name))
                .map(name -> "the run has no system '" + name + "'"
                        + Nearest.hint(name, names) + " (systems: " + String.join(", ", names) + ")");
    }
}
