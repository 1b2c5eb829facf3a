package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.product.descriptor.Condition.Statuses;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads requests, and which answers mean what. */
public final class RequestForms {
    static final String IF = "if";
    /** Keys of a request. */
    public static final List<String> ASK = List.of("ask", "headers", "body");
    /** Keys that say which answers are meant. */
    static final List<String> CONDITION = List.of("status", "text", "has", "where", "same", "sizes");
    /** Keys of an answer's meaning. */
    static final List<String> MEANING = Stream
            .concat(CONDITION.stream(), Stream.of("is", "value", "coded", "version", "term", "leader")).toList();
    /** Of {@code leader}: the node that answers. */
    private static final String ITSELF = "itself";
    /** Of {@code value} and {@code leader}: the whole answer. */
    private static final String WHOLE = "body";
    private static final Pattern STATUS = Pattern.compile("([1-5])(\\d\\d|xx)");

    private RequestForms() {
    }

    /** {@code ask} with its headers and body, and those that all requests have. */
    static Ask ask(Fields fields, Map<String, Template> always, Collection<String> known) {
        if (isCurl(fields)) {
            return new CurlCommand(fields, known,
                    Forms.optional(fields, "body", key -> Forms.template(fields, key, known))).read(always);
        }
        Ask ask = request(fields, always, known);
        requireValidPath(fields);
        return ask;
    }

    private static void requireValidPath(Fields fields) {
        if (protocol(fields).overTls() && !isPath(fields.text("ask").split(" ", 2)[1].strip())) {
            throw fields.error("ask", "this path cannot be sent. Percent-encode spaces, quotes and braces,"
                    + " as in %20, and put a request's body under 'body'.");
        }
    }

    static boolean isPath(String template) {
        try {
            new URI("http://host" + template.replaceAll("\\$\\{[^}]*}", "00"));
            return true;
        } catch (URISyntaxException invalid) {
            return false;
        }
    }

    static boolean isCurl(Fields fields) {
        return CurlCommand.is(fields.value("ask"));
    }

    private static Ask request(Fields fields, Map<String, Template> always, Collection<String> known) {
        Protocol protocol = protocol(fields);
        Optional<String> itsBody = protocol.body(known);
        if (itsBody.isPresent()) {
            List.of("headers", "body").stream().filter(fields::has).findFirst().ifPresent(key -> {
                throw fields.error(key, protocol.name() + " requests have a fixed format, so this key does not apply."
                        + " Remove it.");
            });
        }
        Map<String, Template> headers = new LinkedHashMap<>(always);
        headers.putAll(Forms.templatesByName(fields, "headers", known));
        Template ask = Forms.template(fields, "ask", known);
        Template body = fields.has("body")
                ? Forms.template(fields, "body", known)
                : Template.of(itsBody.orElse(""), known);
        return new Ask(fields.text("ask").split(" ", 2)[0],
                Template.of(ask.text().strip().split(" ", 2)[1].strip(), known), headers, body);
    }

    /** The request of a step. Where the protocol builds the body itself, the step's {@code body} is a field of it. */
    public static Ask step(Fields fields, Collection<String> known) {
        Protocol protocol = protocol(fields);
        Optional<String> itsBody = protocol.body(List.of());
        if (itsBody.isEmpty() || fields.has("headers")) {
            return ask(fields, Map.of(), known);
        }
        String[] words = fields.text("ask").split(" ", 2);
        return new Ask(words[0], Forms.told(fields, "ask", fields.value("ask").place(),
                () -> Template.of(words[1].strip(), known)), Map.of(),
                fields.has("body")
                        ? Forms.template(fields, "body", known).asJsonField("body")
                        : Template.of(itsBody.get(), known));
    }

    /** In which a request is. */
    public static Protocol protocol(Fields fields) {
        if (isCurl(fields)) {
            return Protocols.of("GET");
        }
        if (fields.text("ask").matches("(?s)(\\$ |export )*\\w+=\"?(\\$\\(|`) *curl\\s.*")) {
            throw fields.error("ask", "Longhaul runs no shell. Write only the curl command, and save its result with"
                    + " 'keep: {NAME: body}' or 'keep: {NAME: /FIELD}'.");
        }
        String[] words = fields.text("ask").split(" ", 2);
        if (words.length < 2 || !Protocols.take(words[0], words[1])) {
            throw fields.error("ask", fields.value("ask").place(), Protocols.help());
        }
        return Protocols.of(words[0]);
    }

    /** Which answers are meant; where no status is given, all of these. */
    public static Condition condition(Fields fields, List<Statuses> otherwise, Collection<String> known) {
        return new Condition(fields.has("status") ? statuses(fields, "status") : otherwise,
                Forms.optional(fields, "text", key -> Forms.pattern(fields, key)), Forms.pointers(fields, "has"),
                places(fields, "where", known), Forms.pointers(fields, "same"), places(fields, "sizes", known));
    }

    /** Reads the key {@code if}: a status, a list of them, or conditions. */
    static Optional<Condition> when(Fields request, boolean first, Collection<String> known) {
        if (first && request.has(IF)) {
            throw request.error(IF, "this key tests an earlier response, but this is the first request. Remove it.");
        }
        return Forms.optional(request, IF, key -> request.value(key) instanceof Yaml.Mapping
                ? condition(request.fields(key, CONDITION.toArray(String[]::new)), List.of(), known)
                : Condition.of(statuses(request, key)));
    }

    private static List<Statuses> statuses(Fields fields, String key) {
        List<String> texts = fields.value(key) instanceof Yaml.Sequence
                ? fields.texts(key, 1, 20)
                : List.of(fields.text(key));
        List<Statuses> statuses = new ArrayList<>();
        for (String text : texts) {
            Matcher status = STATUS.matcher(text);
            if (!status.matches()) {
                throw fields.errorAt(key, text, "invalid HTTP status '" + text + "'. Use a code such as 200, or a"
                        + " class such as 5xx.");
            }
            UnaryOperator<String> end = digits -> status.group(2).equals("xx") ? digits : status.group(2);
            statuses.add(new Statuses(Integer.parseInt(status.group(1) + end.apply("00")),
                    Integer.parseInt(status.group(1) + end.apply("99"))));
        }
        return List.copyOf(statuses);
    }

    /** Texts by places in a JSON document. */
    private static Map<JsonPointer, Template> places(Fields fields, String key, Collection<String> known) {
        Map<JsonPointer, Template> places = new LinkedHashMap<>();
        if (fields.has(key)) {
            Fields named = fields.fields(key);
            named.keys().forEach(place -> places.put(
                    Forms.pointer(named, place, named.value(place).place(), place),
                    Forms.template(named, place, known)));
        }
        return places;
    }

    /** What such answers mean. */
    static Meaning meaning(Fields fields, Collection<String> known) {
        boolean itself = fields.has("leader") && fields.text("leader").equals(ITSELF);
        Meaning.Coded coded = fields.has("coded")
                ? Forms.constant(fields, "coded", Meaning.Coded.class)
                : Meaning.Coded.PLAIN;
        Answer.Kind outcome = Forms.constant(fields, "is", Answer.Kind.class);
        return new Meaning(condition(fields, List.of(), known), outcome,
                placeOrBody(fields, "value"), coded,
                place(fields, "version"), place(fields, "term"), itself,
                itself ? Optional.empty() : placeOrBody(fields, "leader"));
    }

    /** A place in a JSON document, or the whole response for the word {@code body}. */
    static Optional<JsonPointer> placeOrBody(Fields fields, String key) {
        boolean whole = fields.has(key) && fields.text(key).equals(WHOLE);
        return whole ? Optional.of(JsonPointer.empty()) : place(fields, key);
    }

    /** A place in a JSON document, where the key is there. */
    static Optional<JsonPointer> place(Fields fields, String key) {
        return Forms.optional(fields, key, one -> Forms.pointer(fields, one));
    }
}
