package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The options of {@code longhaul init} that need Helm. */
@Tag("parallel")
class InitChartIT {
    private Path file;

    @BeforeEach
    void requireHelm(@TempDir Path directory) {
        Containers.requireHelm();
        file = directory.resolve("longhaul.yaml");
    }

    /** Returns the error, or an empty text. */
    private String init(String... options) {
        StringBuilder error = new StringBuilder();
        new CommandLine(new InitCommand())
                .setExecutionExceptionHandler((failure, line, parsed) -> error.append(ErrorLine.of(failure)).length())
                .execute(
                        Stream.concat(Stream.of("--chart=src/test/resources/chart-init/vault-helm", "--output=" + file),
                                Stream.of(options)).toArray(String[]::new));
        return error.toString();
    }

    @Test
    void theReleaseHasTheChartsNameAndAnotherOneIsCheckedAgainstTheValues() {
        assertThat(init()).isEmpty();
        assertThat(file).content().contains("release: vault\n", "at: vault-0:8200").doesNotContain("TODO");

        assertThat(init("--force", "--release=safe", "--namespace=prod")).isEmpty();
        assertThat(file).content().contains("release: safe\n  namespace: prod\n", "at: safe-0:8200",
                "TODO: safe refers to vault-0.vault-internal");
    }

    @Test
    void setGoesToAPrivateValuesFileThatRunsUse() throws IOException {
        Path values = file.resolveSibling("longhaul.values.yaml");

        assertThat(init("--set=replicas=5,a.password=hunter2", "--set=b=null")).isEmpty();
        assertThat(file).content().contains("vault-4:8200").doesNotContain("hunter2");
        assertThat(values).hasContent("a:\n  password: hunter2\nb: null\nreplicas: 5");
        assertThat(Files.getPosixFilePermissions(values)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(SystemFiles.load(file.toString()).compose().orElseThrow().services()).hasSize(5);
        assertThat(init("--force", "--set=a=b", "--values=" + values)).contains("is part of the release");
    }

    @Tag("long")
    @Test
    void badOptionsLeaveNoFile() {
        assertThat(init("--release=Safe")).contains("--release", "invalid name");
        assertThat(init("--product=other")).contains("unknown product");
        assertThat(init("--set=password=a,hunter2")).contains("KEY=VALUE").doesNotContain("hunter2");
        assertThat(init("--set=a=b", "--service=other")).contains("Choose from vault");
        assertThat(file.getParent()).isEmptyDirectory();
    }
}
