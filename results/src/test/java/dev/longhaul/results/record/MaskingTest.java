package dev.longhaul.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaskingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "{\"secret_id\":\"0f8fad5b-d9cb-469f-a165-70867728950e\"} | {\"secret_id\":\"(secret)\"}",
            "login with hvs.CAESIJ0aaaaaaaaaaaaaaaaaaaaaaaa failed | login with (secret) failed",
            "Authorization: Bearer abcdefgh12345678 | Authorization: Bearer (secret)",
            "got eyJhbGciOiJIUzI1.eyJzdWIiOiIxMjM0.c2ln | got (secret)", "pg://app:pw@db/x | pg://app:(secret)@db/x",
            "-----BEGIN PRIVATE KEY-----\\nMIIEvQIBADANBgkqhkiG\\n----- | -----BEGIN PRIVATE KEY-----\\n(secret)-----"})
    void credentialsAreKnownByTheirShape(String text, String shown) {
        assertThat(Masking.apply(text)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secrets.token: MY_STORE_ROOT_TOKEN is not set", "keep: {token: /auth/client_token}",
            "pg://app:${secret.password}@db", "token: permission denied", "at a.b.SomeVeryLongClassNameIndeed.run"})
    void ordinaryTextStays(String text) {
        assertThat(Masking.apply(text)).isEqualTo(text);
    }

    @Test
    void aRegisteredSecretReachesNoFileOfTheRunOrItsReport(@TempDir Path folder) throws IOException {
        String secret = "Zq7PlantedInEveryLine";
        Masking.register(secret);
        Path directory = folder.resolve("run");
        RunHeader header = new RunHeader(RunHeader.FORMAT, "run", "2026-01-01T00:00:00Z", "run " + secret, 1,
                "processes", secret, Map.of("fact", secret), List.of(), List.of(), List.of(),
                Map.of(), Map.of(), Map.of(), "failed", 4, 0, 0);
        try (RunWriter writer = new RunWriter(directory, header)) {
            List.of(new RunEvent.Note(1, "c1", "t1", 0, RunEvent.Note.Kind.WARNING, "cut " + secret.substring(0, 14)),
                    new FaultRecord(1, "c1", "t1", "kill", "leader", List.of(0), 1, 1, 0, 0, secret),
                    new ManualStep(1, "c1", "t1", secret, ManualStep.Purpose.PLANNED, ManualStep.By.COMMAND, 2, false,
                            secret, secret),
                    new Probe(1, "c1", "t1", "a", Probe.Kind.READ_BACK, "k", false, Probe.Result.CORRUPTED, 2, 0,
                            secret, ""))
                    .forEach(writer::accept);
        }
        new FailedTest("test", "expected " + secret).write(directory);
        Report.write(directory);

        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).hasSizeGreaterThan(12)
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("Zq7Planted"));
        }
        assertThat(RunReader.read(directory).steps().get(0).result()).isEqualTo("(secret)");
    }
}
