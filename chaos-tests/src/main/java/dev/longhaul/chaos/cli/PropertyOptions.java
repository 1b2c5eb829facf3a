package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code -D} option of the commands that take properties. */
final class PropertyOptions {
    @Option(names = "-D", paramLabel = "NAME=VALUE", mapFallbackValue = "", hidden = true)
    final Map<String, String> given = new LinkedHashMap<>();

    RunProperties parsed() {
        return RunProperties.ofCommandLine(given);
    }

    /** Prints the help for each property whose value is {@code help}, and returns whether there was one. */
    boolean printHelp() {
        Optional<String> help = parsed().help();
        help.ifPresent(System.out::println);
        return help.isPresent();
    }

    /** The configuration of a run in which the command supplies some defaults, and fixes some properties. */
    RunConfig run(Map<String, String> defaults, Map<String, String> fixed, long freshSeed) {
        Map<String, String> all = new LinkedHashMap<>(defaults);
        all.keySet().removeAll(RunProperties.withReleasedNames(given).keySet());
        all.putAll(given);
        all.keySet().removeIf(name -> fixed.containsKey(Settings.releasedName(name)));
        all.putAll(fixed);
        return RunProperties.ofCommandLine(all).run(freshSeed);
    }
}
