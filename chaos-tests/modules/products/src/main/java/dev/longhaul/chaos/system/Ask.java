package dev.longhaul.chaos.system;

import java.util.Map;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request as a descriptor spells it.
 *
 * @param method by which its {@link Protocol} is known
 * @param path what is asked: of HTTP the path, of SQL the statement
 * @param headers none but in HTTP
 * @param body empty for none
 */
public record Ask(String method, Template path, Map<String, Template> headers, Template body) {
    /** The request with these values. */
    public HttpAsked with(Map<String, String> values) {
        Map<String, String> filled = new java.util.LinkedHashMap<>();
        headers.forEach((name, value) -> filled.put(name, value.with(values).strip()));
        return new HttpAsked(method, path.with(values), filled, body.with(values));
    }

    Protocol protocol() {
        return Protocols.of(method);
    }

    /** Whether the request is known to change nothing. */
    boolean onlyReads() {
        return (method + " " + path.text()).matches("(?is)(GET|HEAD|SQL SHOW|SQL SELECT|PROGRAM status)\\b.*");
    }

    /** The variables that it uses. */
    Stream<String> names() {
        return Stream.concat(Stream.of(path, body), headers.values().stream()).flatMap(Template::names);
    }

    /** The secrets in it, by name. */
    Stream<String> secrets() {
        return Stream.concat(Stream.of(path, body), headers.values().stream()).flatMap(Template::secrets);
    }

    /** A request that is ready to be sent. */
    public record HttpAsked(String method, String path, Map<String, String> headers, String body) {
        /** Whether the request has a {@code Host} header of its own. */
        @API(status = API.Status.INTERNAL)
        public boolean setsHost() {
            return headers.keySet().stream().anyMatch("Host"::equalsIgnoreCase);
        }

        /** Shows none of the values that a user wrote, because any of them may be a secret. */
        @Override
        public String toString() {
            return Redaction.request(method, path);
        }
    }
}
