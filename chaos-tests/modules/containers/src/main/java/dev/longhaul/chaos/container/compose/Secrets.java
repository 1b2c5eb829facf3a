package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes secrets, for masking and for digests, and collects those of a project. */
public final class Secrets {
    public static final Pattern CURL_CREDENTIAL = Pattern.compile("\\s(?:(?:-[a-zA-Z]*u|--user)[ =]*['\"]?[^\\s:]*:"
            + "|--oauth2-bearer[ =]+['\"]?|(?:-b|--cookie|['\"]Cookie:) +['\"]?[^\\s=]+=)(?![$/])([^\\s'\";]+)");

    private static final Pattern NAME = Pattern.compile("(?i)pass|secret|token|key|cred|licen[cs]e"
            + "|(?<=.)(?<!^old)pwd|(?:auth|authorization|_pw|_pin|salt|pepper|cookie|jwt|psk)$");
    /** The names whose value is a secret even if it is an ordinary word. */
    private static final Pattern PASSWORD = Pattern
            .compile("(?i)(pass(word|wd|phrase)?|pwd|secret|token|authorization|(api|access|secret)[_-]?key)$");
    private static final Pattern PIN = Pattern.compile("(?i)(?<![a-z])(pin|pw)$");
    private static final Pattern SETTING = Pattern.compile("\\d{1,3}0*[a-z]{0,2}|(?i:true|false)|[$/].*");
    private static final Pattern WORDS = Pattern
            .compile("(?s)[A-Z]?[a-z]{0,11}|\\d{1,5}|[a-z.-]+[/:][a-z\\d/.:-]+|-.*|.*(\\s|\\$\\{).*");
    private static final Pattern ASSIGNMENT = Pattern
            .compile(
                    "(?<![\\w.-])([\\w.-]++)[\"']?(?: *= *|: +|:(?=\"))[\"']?([^\\s\"';&]++)"
                            + "(?!(?<=(?i:bearer|basic|token)) )");
    /** Stricter than {@link #NAME}, because free text has options such as {@code --key-prefix}. */
    private static final String LABEL = "(?:pass(?:word|wd|phrase)?(?<!proxy_pass)|pwd|secret|token(?:-id)?|masterauth"
            + "|(?:api|access|account|secret|private|master)[_-]?key)";
    private static final String VALUE = "(?:\"([^\"\\n]+)\"|'([^'\\n]+)'|([^\\s\"';&]+))";
    /** The first group that takes part in a match is a password. */
    private static final List<Pattern> EMBEDDED = Stream.of(
            "://[^\\s:/@]*:([^\\s/,]+)@", ":([^\\s:]+)@(?:tcp|unix)\\(",
            LABEL + "[\"']?(?: *= *|: +|:(?=\"))" + VALUE,
            "(?:^|\\s)-[\\w.-]*" + LABEL + " +(?!-)" + VALUE,
            "^[ \\t]*\\w*" + LABEL + " +" + VALUE + "$",
            "(?:password|identified by) +'([^'\\n]+)'", "authorization: *\\w+ +" + VALUE)
            .map(form -> Pattern.compile("(?im)" + form)).toList();
    /** A word with both cases and a digit, which is no option, version, locale or class name. */
    private static final Pattern UNLABELED = Pattern
            .compile("(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)(?!-|\\$|.*\\d\\.\\d|.*\\.(?i:utf)|(?:[a-z]+\\.){2}).{8,}");
    /** The names and absolute paths in the JSON of a project. */
    private static final List<Pattern> NAMES = Stream.of("[\"= ](/[a-z]+/[\\w./-]+)", "\"aliases\":\\[([^]]+)",
            "(?i)(?:name|host|region|zone|site|rack|datacenter|_dc|node.id)(?:\":\"|=)([\\w.-]+)[\" ]")
            .map(Pattern::compile).toList();
    /** What follows a name in {@code user:password}, {@code NAME=value}, JSON or YAML. */
    private static final List<Pattern> PARTS = Stream.of("^[^:=\\n]*[:=] *(.+)", "[:=] *([^:=\\s]+)$",
            "[:=] *[\"']([^\"'\\n]+)[\"']", "^[ \\t]*(\\S+)$").map(form -> Pattern.compile("(?m)" + form)).toList();
    /** Hiding shorter values would make logs unreadable. */
    private static final int SHORTEST = 4;
    private static final int MAX_FILES = 100;
    private static final int LONGEST = 64 << 10;

    private final Set<String> values = new HashSet<>();

    public Set<String> values() {
        return Set.copyOf(values);
    }

    void add(String value) {
        if (value.length() >= SHORTEST && !value.matches("(?i)true|false")) {
            values.add(value);
        }
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).find();
    }

    /** Returns the words of a text that look like passwords, whatever their labels. */
    public static List<String> unlabeled(String text) {
        return Stream.of(text.split("[\\s\"'=:;,&?/\\\\(){}\\[\\]<>|]+")).filter(UNLABELED.asMatchPredicate()).toList();
    }

    public void addVariable(String name, String value) {
        if (isName(name)) {
            add(value);
            // A variable such as RAFT_AUTH may hold user:password. One such as VALKEY_HOST holds host:port.
            if (value.matches("[\\w.@-]+:(?!//|\\d{1,5}\\b)\\S+")) {
                add(value.substring(value.indexOf(':') + 1));
            }
        }
    }

    /** Adds the words of a configured value that look like passwords. */
    public void addUnlabeled(String value) {
        values.addAll(unlabeled(value));
    }

    /** Does the same for variables and commands. Reports need names and paths, whatever they look like. */
    void addUnlabeled(JsonNode services) {
        List<String> names = captures(NAMES, services.toString()).flatMap(name -> unlabeled(name).stream()).toList();
        Stream.of("environment", "args", "command", "entrypoint", "test")
                .flatMap(key -> services.findValues(key).stream())
                .forEach(part -> part.forEach(value -> unlabeled(ComposeService.text(value)).stream()
                        .filter(word -> !services.has(word) && !names.contains(word)).forEach(values::add)));
    }

    /** Adds a Compose secret, and the parts that a service may take from it. */
    public void addWithParts(String secret) {
        add(secret);
        captures(PARTS, secret).forEach(this::add);
        search(secret);
    }

    /** Finds passwords in the commands, variables, build arguments and mounted files of a part of the model. */
    void search(JsonNode part) {
        search(part.isArray()
                ? ComposeService.items(part).stream().map(ComposeService::text).collect(Collectors.joining(" "))
                : ComposeService.text(part));
        Stream.of("environment", "args").forEach(key -> ComposeService.fields(part.path(key))
                .forEach((name, value) -> addVariable(name, ComposeService.text(value))));
        if (Mounts.isBind(part) && !Hazards.reachesHost(part)) {
            searchFiles(Mounts.source(part));
        }
        part.forEach(this::search);
    }

    /** Searches a file, or the first files of a directory. */
    void searchFiles(Path path) {
        try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            files.sorted().limit(MAX_FILES).forEach(file -> {
                String text = read(TextNode.valueOf(file.toString()));
                if (isSecretFile(file, text)) {
                    addWithParts(text);
                } else if (file.equals(path) || file.toString().matches(".*\\.(conf|cfg|cnf|hcl|ini|env|properties)")) {
                    search(text);
                }
            });
        } catch (IOException unreadable) {
            // The engine may be able to read what this user cannot.
        }
    }

    public void search(String text) {
        // A reference to a variable or a file is not the password itself.
        captures(EMBEDDED, text).filter(value -> !value.matches("[$/].*")).forEach(value -> {
            add(value);
            add(decoded(value));
        });
    }

    /** Reverses percent-encoding. */
    public static String decoded(String value) {
        return URLDecoder.decode(value.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                StandardCharsets.UTF_8);
    }

    /** Whether a value with this label is a secret. Names such as TOKEN_TTL and topologyKey label settings. */
    static boolean isSecret(String name, String value) {
        return PIN.matcher(name).find() || !SETTING.matcher(value).matches()
                && (PASSWORD.matcher(name).find() || isName(name) && !WORDS.matcher(value).matches());
    }

    /** Whether a file holds only secrets, as a password file or a .pgpass does. */
    static boolean isSecretFile(Path file, String text) {
        return (isName(file.getFileName().toString().replaceAll("valkey|keycloak", ""))
                || file.toString().matches(".*/\\.?(secrets|credentials)/[^/]+"))
                && text.lines().allMatch(line -> line.matches("#.*|[^\\s=]*=*"));
    }

    /** Returns a text without the labeled secrets in it. */
    static String without(String text) {
        String rest = ASSIGNMENT.matcher(text)
                .replaceAll(found -> isSecret(found.group(1), found.group(2)) ? "$1" : "$0");
        return without(CURL_CREDENTIAL.matcher(rest).replaceAll(""), SETTING);
    }

    /** The rule of {@link InputView#RELEASED} for labeled values. */
    static boolean wasPassword(String name, String value) {
        return PASSWORD.matcher(name).find() && !value.matches("\\d{1,6}[a-z]{0,2}|(?i:true|false)|[$/].*");
    }

    /** The rule of {@link InputView#RELEASED} for text. */
    static String withoutEmbedded(String text) {
        return without(text, Pattern.compile("[$/].*|\\d{1,6}[a-z]{0,2}|true|false"));
    }

    private static String without(String text, Pattern kept) {
        String rest = text;
        for (Pattern form : EMBEDDED) {
            rest = form.matcher(rest).replaceAll(match -> {
                int group = IntStream.rangeClosed(1, match.groupCount()).filter(one -> match.group(one) != null)
                        .findFirst().orElseThrow();
                return Matcher.quoteReplacement(kept.matcher(match.group(group)).matches()
                        ? match.group()
                        : match.group().substring(0, match.start(group) - match.start()));
            });
        }
        return rest;
    }

    private static Stream<String> captures(List<Pattern> forms, String text) {
        return forms.stream().flatMap(form -> form.matcher(text).results()).flatMap(match -> IntStream
                .rangeClosed(1, match.groupCount()).mapToObj(match::group).filter(Objects::nonNull).limit(1));
    }

    /** Returns the start of a regular file. The engine may be able to read a file that this user cannot. */
    static String read(JsonNode path) {
        Path file = Path.of(ComposeService.text(path));
        try (InputStream content = Files.isRegularFile(file) ? Files.newInputStream(file) : null) {
            return content == null ? "" : new String(content.readNBytes(LONGEST), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return "";
        }
    }
}
