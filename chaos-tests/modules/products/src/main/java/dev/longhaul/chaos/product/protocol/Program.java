package dev.longhaul.chaos.product.protocol;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.Condition;
import dev.longhaul.chaos.product.descriptor.Meaning;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lines of JSON to and from a program, which says itself what became of an operation. */
public final class Program implements Driver {
    private static final Pattern WORD = Pattern.compile("[a-z][a-z_]*");
    /** Words that descriptors cannot ask for. */
    private static final List<String> OWN = List.of(StandingProgram.START, StandingProgram.ECHO);
    /** What operations have, as it stands in the line. */
    private static final Map<String, String> FIELDS = Map.of("key", "\"key\":\"${key|json}\"", "value",
            "\"value\":\"${value|json}\"", "version", "\"version\":${version}");

    @Override
    public String name() {
        return "PROGRAM";
    }

    @Override
    public List<String> methods() {
        return List.of("PROGRAM");
    }

    @Override
    public String example() {
        return "PROGRAM status";
    }

    @Override
    public boolean takes(String asked) {
        return WORD.matcher(asked.strip()).matches() && !OWN.contains(asked.strip());
    }

    @Override
    public Optional<Needed> needed() {
        return Optional.of(new Needed("program", "{command: [python3, client.py]}"));
    }

    @Override
    public Optional<String> body(Collection<String> names) {
        return Optional.of(Stream.of("key", "value", "version").filter(names::contains).map(FIELDS::get)
                .collect(Collectors.joining(",", "{", "}")));
    }

    @Override
    public List<Meaning> answers() {
        return Stream.of(Answer.Kind.values()).map(Program::meaning).toList();
    }

    private static Meaning meaning(Answer.Kind kind) {
        Template word = Template.of(kind.name().toLowerCase(Locale.ROOT), List.of());
        Condition when = new Condition(List.of(), Optional.empty(), List.of(),
                Map.of(JsonPointer.compile("/is"), word), List.of(), Map.of());
        return new Meaning(when, kind, place("value"), Meaning.Coded.PLAIN, place("version"), place("term"), false,
                place("leader"));
    }

    private static Optional<JsonPointer> place(String field) {
        return Optional.of(JsonPointer.compile("/" + field));
    }

    /** Before anything is started for it: a command that is not there would else be told after the start of all nodes. */
    @Override
    public Optional<String> missing(SystemDescriptor system) {
        ClientProgram program = system.program().orElseThrow();
        return (program.inRegion()
                ? ProgramFiles.missing(program, JavaSource.hasCompiler())
                : missingOnHost(JavaSource.onOwnJdk(program)))
                .map(problem -> "cannot be tested: " + program.place() + ": " + problem);
    }

    private static Optional<String> missingOnHost(ClientProgram program) {
        Optional<Path> found = find(program, Optional.ofNullable(System.getenv("PATH")).orElse(""));
        return found.isPresent()
                ? JavaSource.needsJdk(program, found.get(), JavaSource.hasCompiler())
                : Optional.of("the client program '"
                        + program.command().get(0) + "' was not found " + (program.command().get(0).contains("/")
                                ? "relative to " + program.folder().orElse(Path.of("")).toAbsolutePath()
                                : "in PATH")
                        + ". Install it, or specify its full path.");
    }

    @Override
    public boolean needsLibraries(SystemDescriptor system) {
        return true;
    }

    /** What the first word of its command names. */
    static Optional<Path> find(ClientProgram program, String path) {
        String word = program.command().get(0);
        Stream<Path> places = word.contains("/")
                ? Stream.of(program.file(word))
                : Stream.of(path.split(File.pathSeparator)).filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder).resolve(word));
        return places.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
    }

    @Override
    public Connector connector(Contact cluster) {
        return new ProgramConnector(cluster);
    }
}
