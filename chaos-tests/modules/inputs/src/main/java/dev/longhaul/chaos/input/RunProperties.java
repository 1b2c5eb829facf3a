package dev.longhaul.chaos.input;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.regions.CloudSites;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The properties that a user typed, on the command line or under Maven. There is one method for each command that
 * turns them into a {@link RunConfig}. These methods throw {@link BadChoice} if a property is invalid, and use their
 * {@code freshSeed} if the user gave no seed.
 */
public final class RunProperties {
    private static final String HELP = "help";

    private final Map<String, String> given = new TreeMap<>();
    /** The name that the user typed for each released name. */
    private final Map<String, String> spellings = new TreeMap<>();
    private final Map<String, String> unknown = new TreeMap<>();
    /** Whether the command that repeats a run is Maven's. A release archive has only the launcher. */
    private final boolean maven;
    private Optional<ConfigurationFile> configuration = Optional.empty();

    /**
     * @param all properties of any origin; those of other programs are ignored
     * @throws BadChoice if a name is a misspelling of a setting
     */
    public RunProperties(Map<String, String> all) {
        this(all, true);
    }

    private RunProperties(Map<String, String> all, boolean maven) {
        this.maven = maven;
        all.keySet().forEach(name -> spellings.put(Settings.releasedName(name), Settings.typedName(name)));
        withReleasedNames(all).forEach((name, value) -> {
            if (Settings.named(name).isPresent() || PropertyHints.asksForObjectives(name, value)) {
                given.put(name, value);
            } else {
                PropertyHints.refuseTypo(name, value);
                unknown.put(name, value);
            }
        });
    }

    /** Gives the products of a run the settings of the user's own file. Its timeouts are among the properties. */
    public RunProperties configuredBy(Optional<ConfigurationFile> file) {
        configuration = file;
        return this;
    }

    public static RunProperties ofCommandLine(Map<String, String> all) {
        return new RunProperties(all, false);
    }

    /**
     * Replaces each alias with the released name.
     *
     * @throws BadChoice if two names of one property have different values
     */
    public static Map<String, String> withReleasedNames(Map<String, String> properties) {
        Map<String, String> values = new TreeMap<>();
        Map<String, String> spellings = new TreeMap<>();
        properties.forEach((spelling, value) -> {
            String name = Settings.releasedName(spelling);
            String other = values.put(name, value);
            String otherSpelling = spellings.put(name, spelling);
            if (other != null && !other.strip().equals(value.strip())) {
                throw new BadChoice(spelling, value, "conflicts with -D" + otherSpelling + "=" + other
                        + ". Both names set the same property, so remove one of them.");
            }
        });
        return values;
    }

    /**
     * Checks a property as the user typed it. Longhaul itself passes properties on under their stored names.
     *
     * @throws BadChoice if only stored files have this name
     */
    public static void refuseStoredName(String name, String value) {
        String typed = Settings.typedName(name);
        if (!typed.equals(name)) {
            throw new BadChoice(name, value, "unknown property; did you mean -D" + typed + "?");
        }
    }

    /** Whether the user asked for one line per trial. */
    public boolean verbose() {
        return new SettingValues(given).get(Settings.VERBOSE);
    }

    /**
     * For a command line, where every property is meant for Longhaul.
     *
     * @throws BadChoice if Longhaul does not know one of the properties
     */
    public void refuseUnknown() {
        unknown.forEach((name, value) -> {
            throw new BadChoice(name, value, PropertyHints.unknown(name));
        });
    }

    /** The help for each property whose value is {@code help}. */
    public Optional<String> help() {
        return given.keySet().stream().filter(name -> given.get(name).strip().equals(HELP))
                .map(name -> Settings.named(name).map(Setting::longHelp).orElseGet(PropertyHints::objectives))
                .reduce((first, second) -> first + System.lineSeparator() + second);
    }

    /** The configuration of {@code longhaul run}. */
    public RunConfig run(long freshSeed) {
        return read(maven ? "mvn verify -Pcross-region" : "longhaul run",
                reader -> given.containsKey(Settings.STUDY.name())
                        ? reader.decision(freshSeed)
                        : reader.suites(Mode.RUN, freshSeed));
    }

    /** The configuration of {@code longhaul decision}. */
    public RunConfig decision(long freshSeed) {
        return read(!maven || given.containsKey(Settings.INSTALLATION.name())
                ? "longhaul decision"
                : "mvn verify -Pdecision", reader -> reader.decision(freshSeed));
    }

    /** The configuration of {@code longhaul chaos}. */
    public RunConfig chaos(long freshSeed) {
        return read(maven ? "mvn verify -Pchaos" : "longhaul chaos", reader -> reader.chaos(freshSeed));
    }

    /**
     * The configuration of {@code longhaul run FILE}. Properties override the file. The file is a scenario, a study,
     * or the file of a Compose project, which runs like a system.
     *
     * @throws ProfileException if the file is invalid
     */
    public RunConfig scenario(Path file, long freshSeed) {
        if (Study.is(file) && !given.containsKey(Settings.STUDY.name())) {
            Map<String, String> all = new TreeMap<>(given);
            all.put(Settings.STUDY.name(), file.toString());
            return new RunProperties(all, maven).run(freshSeed);
        }
        if (Files.isRegularFile(file) && ComposeFile.is(Yaml.read(file))) {
            Map<String, String> all = new TreeMap<>(given);
            all.merge(Settings.SYSTEMS.name(), UserPaths.isPath(file.toString()) ? file.toString() : "./" + file,
                    (others, own) -> own + "," + others);
            return new RunProperties(all).read("longhaul run", reader -> reader.suites(Mode.RUN, freshSeed));
        }
        return read("longhaul run " + quoted(file.toString()), reader -> reader.scenario(file, freshSeed));
    }

    /** An error names the property as the user typed it. */
    private RunConfig read(String program, Function<RunConfigReader, RunConfig> reading) {
        try {
            SettingValues values = new SettingValues(given);
            values.file = configuration;
            return Warnings.collecting(values.warnings::add, () -> reading.apply(new RunConfigReader(values,
                    commandWithoutSeed(program), links -> with(links).read(program, reading))));
        } catch (BadChoice wrong) {
            if (wrong.property().equals(Settings.LINKS.name()) && !given.containsKey(wrong.property())
                    && given.containsKey(Settings.ADD.name())) {
                throw new BadChoice(Settings.ADD.name(), given.get(Settings.ADD.name()), "the earlier run used -Dlinks="
                        + wrong.value() + ", and " + wrong.cure().split("\\. ")[0] + ". Remove -Dadd.");
            }
            String typed = spellings.getOrDefault(wrong.property(), Settings.typedName(wrong.property()));
            throw typed.equals(wrong.property()) ? wrong : new BadChoice(typed, wrong.value(), wrong.cure());
        }
    }

    private RunProperties with(LinkServer links) {
        Map<String, String> all = new TreeMap<>(given);
        all.put(Settings.LINKS.name(), links.text());
        return new RunProperties(all).configuredBy(configuration);
    }

    private String commandWithoutSeed(String program) {
        StringBuilder line = new StringBuilder(program);
        configuration.ifPresent(file -> line.append(' ').append(quoted(file.file().toString())));
        given.forEach((name, value) -> {
            if (!name.equals(Settings.SEED.name()) && !name.equals(Settings.VERBOSE.name())) {
                // A list of sites means the same without spaces and brackets, which a shell would interpret.
                boolean sites = name.equals(Settings.SITES.name())
                        || name.equals(Settings.REGIONS.name()) && CloudSites.isList(value);
                line.append(" -D").append(Settings.typedName(name)).append('=')
                        .append(sites ? value.replaceAll("[\\s\\[\\]]", "") : quoted(value));
            }
        });
        return line.toString();
    }

    /** Quotes a value that a POSIX shell would split or interpret. */
    private static String quoted(String value) {
        return value.matches("[^\\s'\"`$\\\\&;|<>()!*?{}]*") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
