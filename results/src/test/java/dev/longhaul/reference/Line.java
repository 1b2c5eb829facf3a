package dev.longhaul.reference;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** A JSON object of a run's files. An absent key reads as empty, 0 or false. */
record Line(JsonNode json) {
    String text(String key) {
        return json.path(key).asText();
    }

    long number(String key) {
        return json.path(key).asLong();
    }

    boolean flag(String key) {
        return json.path(key).asBoolean();
    }

    boolean is(String key, String... values) {
        return List.of(values).contains(text(key));
    }

    Line object(String key) {
        return new Line(json.path(key));
    }

    List<Line> objects(String key) {
        return json.path(key).valueStream().map(Line::new).toList();
    }

    List<String> texts(String key) {
        return json.path(key).valueStream().map(JsonNode::asText).toList();
    }

    List<Integer> nodes(String key) {
        return json.path(key).valueStream().map(JsonNode::asInt).toList();
    }

    long t() {
        return number("t");
    }

    long end() {
        return number("end");
    }

    /** Returns a timestamp of a trial. */
    long phase(String name) {
        return object("phases").number(name);
    }

    /** Returns whether a probe or a workload operation succeeded. */
    boolean ok() {
        return is("result", "ok") || is("outcome", "ok");
    }

    /** Returns whether a workload operation changes data. */
    boolean writes() {
        return !is("op", "get", "stale_get");
    }
}
