package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.ManualTask;
import dev.longhaul.chaos.product.descriptor.ManualTask.At;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The steps of people of a system as a script for somebody's own machines: the same commands, in the same order, with the same checks. What only its
 * reader knows stands at its beginning, as variables.
 */
public final class RecoveryScript {
    private static final Pattern NAME = Pattern.compile("\\$\\{([^}|]*)(?:\\|[^}]*)?}");

    /** What the steps are written with. */
    private static final String TOOLS = """

            fail() {
              echo "failed: $*" >&2
              exit 1
            }

            # on KIND MACHINE COMMAND...: runs the command on that machine over ssh
            on() {
              local -n settings="settings_$1"
              local machine=$2
              shift 2
              ssh "$machine" "$(printf '%q ' env "${settings[@]}" "$@")"
            }

            # greatest KIND COMMAND...: prints the surviving machine on which the command outputs the largest number
            greatest() {
              local -n machines="left_$1"
              local kind=$1 machine number best='' most=''
              shift
              for machine in "${machines[@]}"; do
                number=$(on "$kind" "$machine" "$@" </dev/null) || continue
                if [ -z "$best" ] || [ "$(printf '%s\\n' "$most" "$number" | sort -g | tail -n 1)" != "$most" ]; then
                  best=$machine most=$number
                fi
              done
              [ -n "$best" ] || fail "the command did not print a number on any surviving machine"
              echo "$best"
            }

            """;

    private static final String CALL = """
            case ${1:-} in
              recovery | return) "$1_steps" ;;
              *) fail "usage: $0 recovery | return" ;;
            esac
            """;

    private final SystemDescriptor system;
    /** Names of a descriptor that the script uses: each is a variable. */
    private final Set<String> names = new TreeSet<>();
    private final StringBuilder steps = new StringBuilder();

    private RecoveryScript(SystemDescriptor system) {
        this.system = system;
    }

    /**
     * For Bash, with comments.
     *
     * @throws ProfileException if the system needs nobody after a fault
     */
    public static String of(SystemDescriptor system) {
        if (system.steps().isEmpty()) {
            throw new ProfileException(system.name() + " has no manual recovery steps: its descriptor has no"
                    + " 'steps' key");
        }
        return new RecoveryScript(system).text();
    }

    private String text() {
        for (Purpose purpose : List.of(Purpose.RECOVERY, Purpose.RETURN)) {
            steps.append(purpose.name().toLowerCase(Locale.ROOT)).append("_steps() {\n");
            system.steps().stream().filter(task -> task.purpose() == purpose).forEach(this::step);
            steps.append("  echo done\n}\n\n");
        }
        List<String> kinds = system.steps().stream().map(ManualTask::kind).distinct().toList();
        String settings = kinds.stream().map(this::settings).collect(Collectors.joining());
        StringBuilder head = new StringBuilder("#!/usr/bin/env bash\n# ").append(system.title()).append(", version ")
                .append(system.version())
                .append("""
                        : manual recovery steps.
                        # Fill in the variables below. Run this script with 'recovery' to restore service during a fault,
                        # and with 'return' to restore the original setup after the fault is over.
                        set -euo pipefail

                        # SSH destinations: left_* lists the machines that survived the fault, lost_* those that failed.
                        """);
        kinds.forEach(kind -> head.append("left_").append(variable(kind)).append("=()\nlost_").append(variable(kind))
                .append("=()\n"));
        if (!names.isEmpty()) {
            head.append(
                    "\n# Values of the descriptor's variables on those machines (see docs/reference/descriptor.md).\n#"
                            + " Read secrets from a file instead of writing them here.\n");
            names.forEach(name -> head.append(variable(name)).append("=\n"));
        }
        return head + "\n" + settings + TOOLS + steps + CALL;
    }

    /** The environment in which the commands run. */
    private String settings(String kind) {
        Map<String, Template> environment = new LinkedHashMap<>(system.kind(kind).environment());
        return "settings_" + variable(kind) + "=(" + environment.entrySet().stream()
                .map(one -> one.getKey() + "=" + word(one.getValue())).collect(Collectors.joining(" ")) + ")\n";
    }

    private void step(ManualTask task) {
        String kind = variable(task.kind());
        steps.append("  echo ").append(single(task.text())).append('\n');
        steps.append("  # after: ").append(String.join(", ", task.afterWords())).append('\n');
        String machines = "\"${" + (task.at() == At.LOST ? "lost_" : "left_") + kind + "[@]}\"";
        if (task.at() == At.LEFT) {
            machines = task.most().isEmpty()
                    ? "\"${left_" + kind + "[0]}\""
                    : "\"$(greatest " + kind + " " + words(task.most()) + ")\"";
        }
        steps.append("  for machine in ").append(machines).append("; do\n");
        files(task, kind);
        steps.append("    said=$(on ").append(kind).append(" \"$machine\" ").append(words(task.run())).append(")\n");
        task.prints().ifPresent(said -> steps.append("    grep -Pq -- ").append(single(said.pattern()))
                .append(" <<<\"$said\" || fail \"$machine: $said\"\n"));
        steps.append("  done\n");
    }

    /** Files of the descriptor that the command names. */
    private void files(ManualTask task, String kind) {
        List<String> named = new ArrayList<>(task.run().stream().map(Template::text).toList());
        system.kind(task.kind()).files().forEach((path, text) -> {
            if (named.contains(path)) {
                steps.append("    on ").append(kind).append(" \"$machine\" tee ").append(single(path))
                        .append(" >/dev/null <<FILE\n").append(filled(text, "\\$`")).append("FILE\n");
            }
        });
    }

    private String words(List<Template> command) {
        return command.stream().map(this::word).collect(Collectors.joining(" "));
    }

    private String word(Template word) {
        return '"' + filled(word, "\\$`\"") + '"';
    }

    /** With variables for its names, and all else as it stands. */
    private String filled(Template template, String special) {
        StringBuilder filled = new StringBuilder();
        Matcher name = NAME.matcher(template.text());
        int end = 0;
        while (name.find()) {
            filled.append(escaped(template.text().substring(end, name.start()), special)).append("${")
                    .append(variable(name.group(1))).append('}');
            names.add(name.group(1));
            end = name.end();
        }
        return filled.append(escaped(template.text().substring(end), special)).toString();
    }

    private static String escaped(String text, String special) {
        return text.chars().mapToObj(c -> (special.indexOf(c) < 0 ? "" : "\\") + (char) c)
                .collect(Collectors.joining());
    }

    private static String single(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private static String variable(String name) {
        return name.replaceAll("[^A-Za-z0-9]", "_");
    }
}
