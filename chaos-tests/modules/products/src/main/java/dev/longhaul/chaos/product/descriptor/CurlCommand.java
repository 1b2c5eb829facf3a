package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.descriptor.ShellWords.Word;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates a curl command into the request that curl would send. The URL's scheme and host are dropped, so the
 * request can only reach the cluster under test. Errors quote no argument, because it may be a credential.
 */
final class CurlCommand {
    private static final String ASK = "ask";
    private static final String BODY = "body";
    private static final Pattern START = Pattern.compile("\\s*(?:\\$ +)?curl(?:\\s|\\z)");
    private static final Pattern ADDRESS = Pattern
            .compile("(?s)(?:(\\w+|\\$\\{\\w+})://)?(?:([^/?#]*)@)?(?:\\$\\{[^}]*}|[^/?#])*+([^#]*).*");
    private static final Pattern HEADER = Pattern.compile("([\\w!#%&'*+.^`|~-]+)(?::[ \\t]*([ -~]*)|;)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)(?=[|}])");
    private static final Pattern OWN_HEADER = Pattern.compile("(?i)(?:content-length|connection|expect|upgrade"
            + "|transfer-encoding)(?:;|: *\\S.*)|accept-encoding:.*\\b(?:gzip|deflate|br|zstd)\\b.*");

    private final Fields fields;
    private final Collection<String> known;
    private final Optional<Template> file;
    private final Set<CurlOption> given = EnumSet.noneOf(CurlOption.class);
    /** The headers of -H, which override those of other options. An empty entry removes a header. */
    private final Map<String, Optional<Template>> explicit = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Template> implied = new HashMap<>();
    private Optional<Template> data = Optional.empty();
    private Optional<Template> path = Optional.empty();
    private Optional<String> method = Optional.empty();
    private boolean readsFile;

    /** @param file the content of an argument such as {@code @payload.json} */
    CurlCommand(Fields fields, Collection<String> known, Optional<Template> file) {
        this.fields = fields;
        this.known = known;
        this.file = file;
    }

    static boolean is(Yaml ask) {
        return ask instanceof Yaml.Scalar scalar && START.matcher(scalar.text()).lookingAt();
    }

    /** Returns the shell variables of a document's curl commands. */
    static Stream<String> variablesIn(Yaml part) {
        if (part instanceof Yaml.Scalar text) {
            return Pattern.compile("\\$\\{?(\\w+)").matcher(is(text) ? text.text() : "").results()
                    .map(match -> match.group(1));
        }
        return (part instanceof Yaml.Mapping mapping ? mapping.fields().values() : ((Yaml.Sequence) part).items())
                .stream().flatMap(CurlCommand::variablesIn);
    }

    /** @param always headers that the command may override */
    Ask read(Map<String, Template> always) {
        Deque<Word> words = new ArrayDeque<>(ShellWords.of(Forms.whole(fields, ASK), this::error));
        if (words.pop().text().equals("$")) {
            words.pop();
        }
        while (!words.isEmpty()) {
            Word word = words.pop();
            try {
                take(word, words);
            } catch (IllegalArgumentException wrong) {
                throw error(word.line(), wrong.getMessage());
            }
        }
        if (fields.has(BODY) && !readsFile) {
            throw fields.error(BODY, "the curl command does not send this body. Add --data-binary @- to the command.");
        }
        Template target = path.orElseThrow(() -> error(0, "the command has no URL. Add one, as in http://HOST/PATH."));
        if (!given.contains(CurlOption.PATH_AS_IS)) {
            target = template(withoutDotSegments(target.text()));
        }
        if (given.contains(CurlOption.GET) && data.isPresent()) {
            target = target.join(target.text().contains("?") ? "&" : "?", data.get());
            data = Optional.empty();
            if (!RequestForms.isPath(target.text())) {
                throw error(0, "this data cannot be sent in a URL. Use --data-urlencode.");
            }
        }
        if (given.contains(CurlOption.HEAD) && data.isPresent()) {
            throw error(0, "a HEAD request cannot have data. Remove --head, or add --get.");
        }
        return new Ask(method.orElse(given.contains(CurlOption.HEAD) ? "HEAD" : data.isPresent() ? "POST" : "GET"),
                target, headers(always), data.orElse(template("")));
    }

    /** A command with line breaks is a YAML block, whose text starts below its key. */
    private ProfileException error(int line, String message) {
        Yaml.Place place = fields.value(ASK).place();
        return fields.error(ASK, Forms.whole(fields, ASK).contains("\n")
                ? new Yaml.Place(place.line() + 1 + line, 1, place.file())
                : place, message);
    }

    private void take(Word word, Deque<Word> rest) {
        String text = word.text();
        if (!text.startsWith("-") || text.length() == 1) {
            url(text);
            return;
        }
        boolean isLong = text.startsWith("--");
        String name = isLong ? text.split("[=\\s]", 2)[0] : text.substring(0, 2);
        String attached = text.substring(name.length());
        CurlOption option = CurlOption.named(name);
        given.add(option);
        if (option == CurlOption.LOCATION) {
            throw new IllegalArgumentException("Longhaul follows no redirects, so a redirect would count as a failure."
                    + " Remove " + name + ". If the product redirects, connect to a service that forwards requests.");
        }
        if (option.takesValue && attached.isEmpty() && rest.isEmpty()) {
            throw new IllegalArgumentException(name + " needs a value. Add one.");
        } else if (option.takesValue) {
            apply(option, attached.isEmpty() ? rest.pop().text() : attached.substring(isLong ? 1 : 0));
        } else if (isLong && !attached.isEmpty()) {
            throw new IllegalArgumentException(name + " takes no value. Remove the value.");
        } else if (!attached.isEmpty()) {
            rest.push(new Word("-" + attached, word.line()));
        }
    }

    private void apply(CurlOption option, String value) {
        switch (option) {
            case REQUEST -> method(value);
            case URL -> url(value);
            case HEADER -> header(value);
            case DATA -> append("&", template(value.startsWith("@") ? file().text().replaceAll("[\r\n]", "") : value));
            case DATA_BINARY -> append("&", value.startsWith("@") ? file() : template(value));
            case JSON -> append("", value.startsWith("@") ? file() : template(value));
            case DATA_RAW -> append("&", template(value));
            case DATA_URLENCODE -> append("&", formField(value));
            case USER -> implied.put("Authorization", basic(value));
            case BEARER -> implied.put("Authorization", template("Bearer " + value));
            case USER_AGENT -> implied.put("User-Agent", template(value));
            case REFERER -> implied.put("Referer", template(value));
            case COOKIE -> cookie(value);
            default -> {
                // The option does not change the request.
            }
        }
        if (implied.values().stream().anyMatch(header -> header.text().strip().lines().count() > 1)) {
            throw new IllegalArgumentException("a header cannot have a line break. Write the value in one line.");
        }
    }

    private void method(String name) {
        List<String> valid = Protocols.of("GET").methods();
        if (!valid.contains(name)) {
            throw new IllegalArgumentException("Longhaul cannot send this method. Use "
                    + (name.equals("LIST") ? "GET with ?list=true." : "one of " + String.join(", ", valid) + "."));
        }
        method = Optional.of(name);
    }

    private void url(String text) {
        if (path.isPresent()) {
            throw new IllegalArgumentException("the command has a second URL. Put arguments with spaces in quotes, and"
                    + " give each request its own step.");
        }
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches() || parts.group(1) != null && !parts.group(1).matches("(?i)https?|\\$\\{.*}")) {
            throw new IllegalArgumentException("Longhaul sends only HTTP. Start the URL with http:// or https://.");
        }
        if (parts.group(3).isEmpty() && text.endsWith("}")) {
            throw new IllegalArgumentException("the URL's path is unknown. Write it out, as in $ADDRESS/v1/health.");
        }
        if (parts.group(2) != null) {
            throw new IllegalArgumentException("the URL has credentials. Pass them with --user NAME:PASSWORD.");
        }
        String target = (parts.group(3).startsWith("/") ? "" : "/") + parts.group(3);
        if (!RequestForms.isPath(target)) {
            throw new IllegalArgumentException("this URL cannot be sent. Replace placeholders such as {id}, and"
                    + " percent-encode spaces, quotes and braces, as in %20.");
        }
        path = Optional.of(template(target));
    }

    /** Follows RFC 3986, section 5.2.4. {@code URI.normalize} would also remove empty segments. */
    private static String withoutDotSegments(String target) {
        String path = target.split("\\?", 2)[0];
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : path.replaceFirst("/\\.\\.?$", "$0/").substring(1).split("/", -1)) {
            if (segment.equals("..")) {
                kept.pollLast();
            } else if (!segment.equals(".")) {
                kept.add(segment);
            }
        }
        return "/" + String.join("/", kept) + target.substring(path.length());
    }

    private void header(String text) {
        Matcher parts = HEADER.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "invalid header. Write \"Name: value\" in quotes, in one line of ASCII.");
        }
        String name = parts.group(1);
        if (OWN_HEADER.matcher(text).matches()) {
            throw new IllegalArgumentException("Longhaul's HTTP client controls the header " + name + ". Remove it.");
        }
        Optional<Template> value = "".equals(parts.group(2))
                ? Optional.empty()
                : Optional.of(template(Objects.requireNonNullElse(parts.group(2), "")));
        if (explicit.put(name, value) != null) {
            throw new IllegalArgumentException("the header " + name + " is given twice. Join its values in one.");
        }
    }

    private void cookie(String text) {
        if (!text.contains("=")) {
            throw new IllegalArgumentException("Longhaul reads no cookie file. Add 'keep: {session: cookie NAME}' to"
                    + " the login step, and write -b \"NAME=${secret.session}\".");
        }
        implied.merge("Cookie", template(text), (first, second) -> first.join("; ", second));
    }

    private Template basic(String credentials) {
        if (!credentials.contains(":") && !credentials.contains("${")) {
            throw new IllegalArgumentException("curl would prompt for a password. Write --user NAME:${secret.NAME}.");
        }
        return template("Basic").join(" ", template(credentials).encoded(Template.spelling("base64")));
    }

    private Template formField(String text) {
        int split = text.contains("=") ? text.indexOf('=') : text.indexOf('@');
        Template content = (split >= 0 && text.charAt(split) == '@' ? file() : template(text.substring(split + 1)))
                .encoded(value -> URLEncoder.encode(value, StandardCharsets.UTF_8).replace("*", "%2A")
                        .replace("%7E", "~"));
        return split > 0 ? template(text.substring(0, split)).join("=", content) : content;
    }

    private Template file() {
        readsFile = true;
        return file.orElseThrow(() -> new IllegalArgumentException("Longhaul reads no file for a request. Keep the"
                + " command, and put the file's content under 'body', next to 'ask'."));
    }

    private void append(String separator, Template more) {
        data = Optional.of(data.map(earlier -> earlier.join(separator, more)).orElse(more));
    }

    /** A shell variable stands for the secret of that name, and never for a variable of the host. */
    private Template template(String text) {
        return Template.of(VARIABLE.matcher(text).replaceAll(found -> {
            String name = found.group(1);
            if (!known.contains(name) && !known.contains(Template.SECRET + name)) {
                throw new IllegalArgumentException("the variable $" + name + " has no value. Write the value, keep it"
                        + " in an earlier step with 'keep: {" + name + ": /FIELD}', or use ${secret.NAME}"
                        + Nearest.hint(name, known));
            }
            return known.contains(name) ? "$0" : "\\${" + Template.SECRET + name;
        }), known);
    }

    private Map<String, Template> headers(Map<String, Template> always) {
        Map<String, Template> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("Accept", template("*/*"));
        all.put("User-Agent", template("longhaul"));
        data.ifPresent(any -> all.put("Content-Type", template("application/x-www-form-urlencoded")));
        all.putAll(always);
        if (given.contains(CurlOption.JSON)) {
            List.of("Accept", "Content-Type").forEach(name -> all.put(name, template("application/json")));
        }
        all.putAll(implied);
        explicit.forEach((name, value) -> all.compute(name, (any, earlier) -> value.orElse(null)));
        all.putAll(Forms.templatesByName(fields, "headers", known));
        return all;
    }
}
