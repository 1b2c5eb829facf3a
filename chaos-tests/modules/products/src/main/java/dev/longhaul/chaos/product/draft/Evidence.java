package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the project's files reveal about one service, without its image. The texts may contain secrets. */
final class Evidence {
    private static final int MAX_PORT = 65_535;
    private static final int HOST_CONTEXT = 80;
    private static final Pattern BEFORE_HOST = Pattern.compile("(?i)(//|@|\\s-h ?|\\b(server|monitor) \\S+ "
            + "|(host(name)?|addr(ess)?|server|node|seed|peer|join|endpoint|replicaof|slaveof)s?"
            + "[\"'=:>\\[ ]+([\\w.:,-]+,)?)\\z");
    private static final Pattern AFTER_HOST = Pattern.compile("\\.[^\\s.]+\\.svc\\b");
    private static final Pattern FILE_SETTING = Pattern
            .compile("(?m)^[ \\t]*+[<\"]?([\\w.-]{1,60}+)\"?[ \\t]*[:=>][ \\t]*+\"?([^\\s<\"]+)");

    private final Workload workload;
    private final Configuration configuration;
    private final Map<Evidence, Boolean> addressed = new HashMap<>();
    private final Map<String, String> settings;
    private final Map<String, String> allSettings = new LinkedHashMap<>();
    private final String program;
    private final String text;

    Evidence(Workload workload) {
        this.workload = workload;
        configuration = workload.configuration();
        program = CommandText.program(command().replaceFirst("\n", " "));
        settings = CommandText.options(command());
        settings.putAll(environment());
        FILE_SETTING.matcher(configuration.files()).results()
                .forEach(line -> allSettings.put(line.group(1), line.group(2)));
        allSettings.putAll(settings);
        text = ("name=" + name() + "\nimage=" + String.join(" ", workload.image().names()) + "\n"
                + configuration.text()).replaceAll("(?m)^[ \\t]*(#|//).*", "");
    }

    Workload workload() {
        return workload;
    }

    Configuration configuration() {
        return configuration;
    }

    String name() {
        return workload.name();
    }

    String set() {
        return workload.set();
    }

    boolean is(Kind kind) {
        return workload.kind() == kind;
    }

    /** What messages and {@code --service} call it. */
    String label() {
        return is(Kind.SERVER) ? set() : name();
    }

    /** The containers of a pod share their address. */
    String host() {
        return name().replaceFirst("/.*", "");
    }

    String command() {
        return configuration.command();
    }

    /** See {@link CommandText#program}. */
    String program() {
        return program;
    }

    /** The options of the command, and the environment. */
    Map<String, String> settings() {
        return settings;
    }

    /** The settings, and those of the configuration files. */
    Map<String, String> allSettings() {
        return allSettings;
    }

    boolean isEntry() {
        return workload.network().entry();
    }

    /** The name without its last index: {@code shard1} for {@code shard1-a}, {@code shard1b} and {@code shard1_2}. */
    String stem() {
        return name().replaceFirst("(?:[-_.]|(?<=\\d))[a-zA-Z]$|[-_.]?\\d+(?!.*(?:\\d|[-_.][a-zA-Z]$)|[a-zA-Z]$)", "");
    }

    String origin() {
        return workload.image().origin();
    }

    boolean hasImageOf(Evidence other) {
        return origin().equals(other.origin());
    }

    boolean runsTheSameAs(Evidence other) {
        return hasImageOf(other) && program.equals(other.program);
    }

    /** The last part of the image's name and of each base image's, without registry, tag and digest. */
    List<String> repositories() {
        return workload.image().names().stream()
                .map(image -> image.replaceAll("@.*", "").replaceAll(".*/", "").replaceAll(":.*", ""))
                .filter(repository -> !repository.isEmpty()).toList();
    }

    Map<String, String> environment() {
        return configuration.environment();
    }

    /** The name, the images, the command, the environment and the configuration files, without comment lines. */
    String text() {
        return text;
    }

    List<Integer> ports() {
        return workload.network().ports();
    }

    /** The ports inside the container that are published on the host. */
    List<Integer> published() {
        return workload.network().published();
    }

    static List<Integer> ports(Stream<String> texts) {
        return texts.filter(port -> port.matches("[1-9]\\d{0,4}")).map(Integer::valueOf)
                .filter(port -> port <= MAX_PORT).distinct().toList();
    }

    /** Returns each match's first group that took part, or an empty text if it has none. */
    static Stream<String> captures(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> IntStream.rangeClosed(1, match.groupCount())
                .mapToObj(match::group).filter(Objects::nonNull).findFirst().orElse(""));
    }

    private Stream<MatchResult> mentionsIn(String other) {
        return workload.network().hosts().stream().filter(other::contains).flatMap(host -> Pattern
                .compile("(?<![\\w-])" + Pattern.quote(host) + "(?![\\w-])(?:[\\w.-]*:(\\d{2,5})\\b)?").matcher(other)
                .results());
    }

    /** Whether a text has one of the names or static addresses of this service. */
    boolean isNamedIn(String other) {
        return mentionsIn(other).findAny().isPresent();
    }

    /** The ports at which a text addresses this service. */
    Stream<String> portsIn(String other) {
        return mentionsIn(withoutHeader(other)).map(match -> match.group(1)).filter(Objects::nonNull);
    }

    private static String withoutHeader(String text) {
        return text.replaceFirst("\\Aname=.*\\nimage=.*", "");
    }

    /** Whether this service's settings have another as a host. A name such as "postgres" has other uses too. */
    boolean addresses(Evidence other) {
        return other != this && addressed.computeIfAbsent(other, first -> {
            String body = withoutHeader(text);
            return other.mentionsIn(body).anyMatch(match -> {
                String before = body.substring(Math.max(0, match.start() - HOST_CONTEXT), match.start());
                return match.group(1) != null || !body.startsWith(":", match.end())
                        && (BEFORE_HOST.matcher(before).find()
                                || AFTER_HOST.matcher(body).region(match.end(), body.length()).lookingAt()
                                || match.group().matches(".*\\d") && !before.endsWith("/"));
            });
        });
    }

    boolean sharesMountWith(Evidence other) {
        return !Collections.disjoint(workload.references().volumes(), other.workload.references().volumes());
    }

    boolean dependsOn(Evidence other) {
        return workload.references().dependencies().contains(other.set());
    }

    /** A proxy such as Traefik finds its backends by labels that start with its name. */
    boolean refersTo(Evidence other) {
        return dependsOn(other) || addresses(other) || other != this && other.workload.references().labels()
                .stream().anyMatch(label -> repositories().contains(label.replaceAll("\\..*", "")));
    }

    @Override
    public String toString() {
        return name();
    }
}
