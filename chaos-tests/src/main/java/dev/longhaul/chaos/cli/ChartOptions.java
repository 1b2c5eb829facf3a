package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.container.kubernetes.ChartQueries;
import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.chaos.product.draft.ChartDraft;
import dev.longhaul.text.BadFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code longhaul init} for Kubernetes. */
final class ChartOptions {
    @Option(names = "--chart", paramLabel = "CHART", description = "A Helm chart to run on Kubernetes: a directory, an"
            + " archive or a repository reference. Experimental.")
    private Optional<String> chart = Optional.empty();

    @Option(names = "--chart-version", paramLabel = "VERSION", description = "The version of a chart in a repository.")
    private Optional<String> version = Optional.empty();

    @Option(names = "--values", paramLabel = "FILE", description = "Values for the chart."
            + " Repeat the option for several.")
    private List<Path> values = List.of();

    @Option(names = "--manifests", paramLabel = "PATH", description = "A file or directory of Kubernetes manifests."
            + " Repeat the option for several.")
    private List<Path> manifests = List.of();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value for the chart, in Helm's syntax. Repeat"
            + " the option for several. They are saved beside the output, as in longhaul.values.yaml.")
    private List<String> assignments = List.of();

    @Option(names = "--release", paramLabel = "NAME", description = "The name of the release. Default: the chart's")
    private Optional<String> name = Optional.empty();

    @Option(names = "--namespace", paramLabel = "NAME", description = "The release's namespace. Default: default")
    private Optional<String> namespace = Optional.empty();

    /** False if the command is for a Compose project. */
    boolean isUsed() {
        if (chart.isEmpty() && (version.isPresent() || !values.isEmpty() || !assignments.isEmpty())) {
            throw new BadFile("--set, --values and --chart-version need --chart.");
        }
        boolean used = chart.isPresent() || !manifests.isEmpty();
        if (!used && (name.isPresent() || namespace.isPresent())) {
            throw new BadFile("--release and --namespace need --chart or --manifests.");
        }
        name.ifPresent(text -> check("--release", text));
        namespace.ifPresent(text -> check("--namespace", text));
        return used;
    }

    private static void check(String option, String text) {
        if (!text.matches(Release.NAME)) {
            throw new BadOption(option, text, "invalid name. Use up to 53 lower-case letters, digits and hyphens,"
                    + " and start with a letter.");
        }
    }

    List<Path> inputs() {
        return release("", Optional.empty()).inputs();
    }

    /** Where the values of {@code --set} go. They may be secret, so the draft only names this file. */
    Optional<Path> valuesFile(Path output) {
        return Optional.of(Path.of(output.toString().replaceFirst("\\.ya?ml$", "") + ".values.yaml"))
                .filter(file -> !assignments.isEmpty());
    }

    /** Also writes the {@link #valuesFile}, unless the draft fails. */
    ChartDraft draft(Path output, Optional<String> service, Optional<String> product) throws IOException {
        String own = Release.nameOf(source().map(text -> ChartQueries.name(text, version).orElse(text))
                .orElseGet(() -> absolute(manifests.get(0)).toString()));
        Optional<Path> saved = valuesFile(output);
        Release release = release(own, saved);
        if (saved.isEmpty()) {
            return new ChartDraft(release, release.render(), own, service, product);
        }
        // Only its owner can read a temporary file, and the move keeps that.
        Path pending = Files.createTempFile("longhaul-values", ".yaml");
        try {
            Files.writeString(pending, ChartQueries.values(assignments));
            ChartDraft draft = new ChartDraft(release, release(own, Optional.of(pending)).render(), own, service,
                    product);
            Files.createDirectories(absolute(output).getParent());
            Files.move(pending, saved.get(), StandardCopyOption.REPLACE_EXISTING);
            return draft;
        } finally {
            Files.deleteIfExists(pending);
        }
    }

    private Optional<String> source() {
        return chart.map(text -> Files.exists(Path.of(text)) ? absolute(Path.of(text)).toString() : text);
    }

    private Release release(String usualName, Optional<Path> moreValues) {
        return new Release(name.orElse(usualName), namespace.orElse("default"), source(), version,
                Stream.concat(values.stream(), moreValues.stream()).map(ChartOptions::absolute).toList(),
                manifests.stream().map(ChartOptions::absolute).toList());
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
