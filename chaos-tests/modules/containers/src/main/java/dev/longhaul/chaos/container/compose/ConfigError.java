package dev.longhaul.chaos.container.compose;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains why {@code docker compose config} failed, with the key and the problem, but without any value. */
final class ConfigError {
    private static final String KEY = "([\\w.\\[\\]/-]*[\\w\\]])";
    private static final String NAME = "\"?([\\w.-]+)\"?";
    private static final String TYPES = "((?:(?:an?|or|array|boolean|integer|list|mapping|null|number|object|string)"
            + "\\b,? ?)+)";
    private static final String YAML = "(?:go-yaml|yaml:)";
    private static final Pattern FILE = Pattern
            .compile("(?:validating|failed to (?:read|parse|load)|parsing) (/.*?): ");
    private static final Pattern PREAMBLE = Pattern
            .compile("^(?:decoding failed due to.*|\\d+ error\\(s\\) decoding:)\\s+(?:\\* )?(?:error decoding )?");
    private static final List<ErrorForm> FORMS = List.of(
            new ErrorForm("invalid interpolation format for " + KEY,
                    "$1: invalid variable reference. Write \\$\\$ for a literal \\$"),
            new ErrorForm("error while interpolating " + KEY + ": required variable (\\w+) is missing",
                    "$1: the variable $2 is required. Set it in the environment or in .env"),
            new ErrorForm("error while interpolating " + KEY + ": failed to cast", "$1: the value has the wrong type"),
            new ErrorForm("Invalid template", "invalid variable reference. Write \\$\\$ for a literal \\$"),
            new ErrorForm("required variable (\\w+) is missing", "the variable $1 is required"),
            new ErrorForm("line (\\d+): unterminated quoted", "line $1: a quote is not closed"),
            new ErrorForm("line (\\d+): ", "line $1: invalid syntax. Write NAME=VALUE"),
            new ErrorForm(YAML + "[\\s\\w:]*?line (\\d+): mapping key " + NAME + " already defined",
                    "line $1: the key $2 is repeated"),
            new ErrorForm(YAML + "[^:]* at L(\\d+)", "invalid YAML in line $1"),
            new ErrorForm("yaml: line (\\d+):", "invalid YAML in line $1"),
            new ErrorForm(YAML, "invalid YAML, or a value of the wrong type"),
            new ErrorForm(KEY + " (?:additional properties '|Additional property )([\\w.-]+)", "$1: unknown key $2"),
            new ErrorForm("(?:\\(root\\))? ?(?:additional properties '|Additional property )([\\w.-]+)",
                    "unknown key $1"),
            new ErrorForm(KEY + " must be " + TYPES + "(?m:$)", "$1 must be $2"),
            new ErrorForm("non-string key in " + KEY, "$1: a key is not a string. Put it in quotes"),
            new ErrorForm("service " + NAME + " depends on (?:undefined|unknown) service",
                    "services.$1.depends_on: a service is not defined, or its profile is not enabled"),
            new ErrorForm("service " + NAME + " refers to undefined (volume|network|secret|config)",
                    "services.$1.$2s: a $2 is not defined under the top-level key $2s"),
            new ErrorForm("service " + NAME + " has neither an image nor a build", "services.$1: set image or build"),
            new ErrorForm("service " + NAME + " declares mutually exclusive `(\\w+)` and `(\\w+)`",
                    "services.$1: set only one of $2 and $3"),
            new ErrorForm("cannot extend service " + NAME, "services.$1.extends: the service is not found"),
            new ErrorForm("service " + NAME, "services.$1: invalid definition"),
            new ErrorForm("dependency cycle detected", "depends_on: the services form a cycle"),
            new ErrorForm("invalid (?:containerPort|hostPort|IP address|ip address|proto|port)",
                    "ports: invalid entry. Write [[IP:]HOST_PORT:]PORT"),
            new ErrorForm("invalid spec: ", "volumes: invalid entry. Write SOURCE:TARGET[:MODE]"),
            new ErrorForm("healthcheck.test must start", "healthcheck.test: start with CMD, CMD-SHELL or NONE"),
            new ErrorForm("invalid project name", "name: use only lower-case letters, digits, hyphens and underscores"),
            new ErrorForm("env file (/.*?) not found", "env_file: $1 does not exist"),
            new ErrorForm("(?:open|stat) (/.*?): (no such file or directory|permission denied)", "$1: $2"),
            new ErrorForm("empty compose file", "the file is empty"),
            new ErrorForm("'?((?:services|networks|volumes|secrets|configs|include)[.\\[][\\w.\\[\\]/-]+)",
                    "$1: invalid value"));

    private ConfigError() {
    }

    /** @param errors the standard error of Compose */
    static String explain(String errors) {
        String error = errors.lines().filter(line -> !line.contains("level=warning"))
                .collect(Collectors.joining("\n")).strip();
        String place = "";
        Matcher file = FILE.matcher(error);
        if (file.lookingAt()) {
            place = file.group(1) + ": ";
            error = error.substring(file.end());
        }
        String problem = ErrorForm.reword(FORMS, PREAMBLE.matcher(error).replaceFirst(""))
                .orElse("the project is invalid");
        return place + problem + ". Run 'docker compose config' for the full message, which can show secrets";
    }
}
