package dev.longhaul.chaos.product.draft;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.longhaul.chaos.product.descriptor.TuningFiles;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An entry of {@code recipes.yaml}, which explains the keys. A pattern that the entry lacks is null. */
record Recipe(String name, Role role, Pattern names, String command, Pattern images, Pattern variables, String locates,
        Pattern when, Pattern members, Pattern needs, int port, Pattern listen, Pattern sections,
        Map<String, Fact> facts, String template, String settings, List<String> products, String category) {
    static final Recipe UNKNOWN = new Recipe("an unknown product", Role.PRODUCT, null, null, null, null, null, null,
            null, null, 0, null, null, Map.of(), "unknown.txt", null, null, null);
    static final Recipe PROXY = new Recipe("a load balancer", Role.BALANCER, null, null, null, null, null, null, null,
            null, 0, null, null, Map.of(), null, null, null, null);
    static final List<Recipe> ALL = load();
    /** Where a shell or an entry point script expects a program, so that a host name in an argument does not count. */
    private static final String PROGRAM = "(?m)(?:^|[;&|]|\\s-[a-z]*[cm]\\s|\\b(?:exec|until|do|then|gosu \\S+)\\s"
            + "|\\.sh\\s)[ \\t]*(?:\\S*/)?";

    /** What a service is for. */
    enum Role {
        PRODUCT,
        LOCATOR,
        BALANCER,
        JOB,
        DASHBOARD
    }

    Recipe {
        facts = Objects.requireNonNullElse(facts, Map.of());
        products = Objects.requireNonNullElse(products, List.of());
    }

    private static List<Recipe> load() {
        try {
            return List.of(new YAMLMapper().readValue(resource("recipes.yaml"), Recipe[].class));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    static String resource(String name) {
        try (InputStream content = Recipe.class.getResourceAsStream(name)) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** One image may run several programs, so the command counts more than the image. */
    static Recipe of(Evidence service) {
        Recipe found = first(recipe -> recipe.role != Role.JOB && recipe.isRunBy(service.command()))
                .or(() -> first(recipe -> recipe.isRunBy(service.program())))
                .or(() -> service.repositories().stream()
                        .flatMap(image -> first(recipe -> matches(recipe.images, Stream.of(image))).stream())
                        .filter(recipe -> recipe.role != Role.JOB || !service.workload().image().built())
                        .findFirst())
                .or(() -> first(recipe -> matches(recipe.variables, service.environment().keySet().stream())))
                .or(() -> first(recipe -> recipe.settings != null
                        && service.configuration().ownFiles().stream()
                                .anyMatch(TuningFiles.named(recipe.settings)::isFile)))
                .orElse(UNKNOWN);
        return first(
                recipe -> found.name.equals(recipe.locates) && finds(recipe.when, service.configuration().identity()))
                .orElse(found);
    }

    /** The recipe that {@code --product} names. */
    static Optional<Recipe> named(String product) {
        return first(recipe -> recipe.products.contains(product));
    }

    static Recipe with(Role role) {
        return first(recipe -> recipe.role == role).orElseThrow();
    }

    static boolean isNamedLike(Role role, Evidence service) {
        return finds(with(role).names, service.set());
    }

    /** A locator may be a mode of its product's program. */
    boolean isRunBy(String script) {
        return command != null && finds(Pattern.compile(PROGRAM + "(?:" + command + ")(?![^\\s;])"), script)
                || first(recipe -> recipe.name.equals(locates) && recipe.isRunBy(script)).isPresent();
    }

    /** Whether the configuration of a service of this product keeps it from starting without another service. */
    boolean needs(Evidence service, Evidence other) {
        return needs != null && service != other && Evidence.captures(needs, service.text()).anyMatch(other::isNamedIn);
    }

    private static Optional<Recipe> first(Predicate<Recipe> test) {
        return ALL.stream().filter(test).findFirst();
    }

    static boolean finds(Pattern pattern, String text) {
        return pattern != null && pattern.matcher(text).find();
    }

    static boolean matches(Pattern pattern, Stream<String> texts) {
        return pattern != null && texts.anyMatch(pattern.asMatchPredicate());
    }

    /** The ports on which a configuration tells this program to listen. */
    List<Integer> listeners(String configuration) {
        return listen == null ? List.of() : Evidence.ports(Evidence.captures(listen, configuration));
    }

    /** The port for clients; 0 if it is unknown. */
    int portOf(Evidence service) {
        // The containers of a pod may share their files, but each declares its own ports.
        List<Integer> found = listeners(service.text()).stream().filter(
                one -> !service.is(Kind.SERVER) || !service.ports().contains(port) || service.ports().contains(one))
                .toList();
        return found.isEmpty() || found.contains(port) ? port : found.get(0);
    }
}
