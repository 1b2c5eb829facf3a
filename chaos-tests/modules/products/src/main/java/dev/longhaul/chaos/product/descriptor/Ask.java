package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.descriptor.Template.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A request as a descriptor spells it.
 *
 * @param method by which its {@link Protocol} is known
 * @param path what is asked: of HTTP the path, of SQL the statement
 * @param headers none but in HTTP
 * @param body empty for none
 */
public record Ask(String method, Template path, Map<String, Template> headers, Template body) {
    /** Takes one variable of a request, its place there, and its filtered value. */
    public interface ValueFunction<T> {
        T apply(Slot slot, ValuePlace place, String value);
    }

    /** The request with these values, unchanged. {@code ServerValues.request} also guards those from a server. */
    public HttpAsked with(Map<String, String> values) {
        return with(values, Set.of(), (slot, place, value) -> value);
    }

    /** The same, but a function supplies the text of the chosen variables. */
    public HttpAsked with(Map<String, String> values, Set<String> chosen, ValueFunction<String> insert) {
        Map<String, String> filled = new java.util.LinkedHashMap<>();
        headers.forEach((name, text) -> filled.put(name, text.with(values, chosen,
                (slot, value) -> insert.apply(slot, ValuePlaces.inHeader(name, slot), value)).strip()));
        return new HttpAsked(method,
                path.with(values, chosen, (slot, value) -> insert.apply(slot, ValuePlaces.inTarget(this, slot), value)),
                filled,
                body.with(values, chosen, (slot, value) -> insert.apply(slot, ValuePlaces.inBody(this, slot), value)));
    }

    /** Applies a function to each of the chosen variables, without building the request. */
    public <T> List<T> mapValues(Map<String, String> values, Set<String> chosen, ValueFunction<T> function) {
        List<T> all = new ArrayList<>();
        headers.forEach((name, text) -> text.forEachValue(values, chosen,
                (slot, value) -> all.add(function.apply(slot, ValuePlaces.inHeader(name, slot), value))));
        path.forEachValue(values, chosen,
                (slot, value) -> all.add(function.apply(slot, ValuePlaces.inTarget(this, slot), value)));
        body.forEachValue(values, chosen,
                (slot, value) -> all.add(function.apply(slot, ValuePlaces.inBody(this, slot), value)));
        return all;
    }

    public Protocol protocol() {
        return Protocols.of(method);
    }

    /** Whether the request is known to change nothing. */
    public boolean onlyReads() {
        return (method + " " + path.text()).matches("(?is)(GET|HEAD|SQL SHOW|SQL SELECT|PROGRAM status)\\b.*");
    }

    /** The variables that it uses. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(path, body), headers.values().stream()).flatMap(Template::names);
    }

    /** The secrets in it, by name. */
    public Stream<String> secrets() {
        return Stream.concat(Stream.of(path, body), headers.values().stream()).flatMap(Template::secrets);
    }

    /** A request that is ready to be sent. */
    public record HttpAsked(String method, String path, Map<String, String> headers, String body) {
        /** Whether the request has a {@code Host} header of its own. */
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
