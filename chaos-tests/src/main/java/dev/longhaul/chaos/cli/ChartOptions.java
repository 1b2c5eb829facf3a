package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.kubernetes.Release;
import dev.longhaul.text.BadFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

    /** Empty if the command is for a Compose project. */
    Optional<Release> release() {
        if (chart.isEmpty() && (version.isPresent() || !values.isEmpty())) {
            throw new BadFile("--values and --chart-version need --chart.");
        }
        Optional<String> source = chart
                .map(text -> Files.exists(Path.of(text)) ? absolute(Path.of(text)).toString() : text);
        List<Path> plain = manifests.stream().map(ChartOptions::absolute).toList();
        return source.or(() -> plain.stream().findFirst().map(Path::toString))
                .map(first -> new Release(Release.nameOf(first),
                        "default", source, version, values.stream().map(ChartOptions::absolute).toList(), plain));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
