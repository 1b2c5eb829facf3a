package dev.longhaul.chaos.input.schedule;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the key {@code application} of a scenario, whose entries are the properties {@code -Dapp.NAME}. */
final class ApplicationForm {

    static final String KEY = "application";
    /** Users also look for these two under {@code workload}. */
    static final String TTL = "ttl";
    static final String RETRIES = "retries";

    private static final String[] KEYS = {"rate", "mix", TTL, "timeout", "attempt_timeout", RETRIES, "backoff",
            "connection_lifetime",
            "p99", "errors"};

    private ApplicationForm() {
    }

    static Map<String, Scenario.Given> read(Fields scenario) {
        Map<String, Scenario.Given> given = new HashMap<>();
        if (scenario.has("workload")) {
            add(given, scenario.fields("workload"), TTL, RETRIES);
        }
        if (scenario.has(KEY)) {
            add(given, scenario.fields(KEY, KEYS), KEYS);
        }
        return given;
    }

    private static void add(Map<String, Scenario.Given> given, Fields fields, String... keys) {
        Stream.of(keys).filter(fields::has).forEach(key -> {
            Scenario.Given value = new Scenario.Given(text(fields, key), cure -> fields.error(key, cure));
            if (given.put("app." + key.replace('_', '-'), value) != null) {
                throw fields.error(key, "'workload' has this key too. Remove one of the two.");
            }
        });
    }

    private static String text(Fields fields, String key) {
        if (!(fields.value(key) instanceof Yaml.Mapping)) {
            return fields.words(key);
        }
        Fields weights = fields.fields(key);
        return weights.keys().stream().map(name -> name + "=" + weights.text(name)).collect(Collectors.joining(","));
    }
}
