package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LikeDescriptorTest {

    @TempDir
    Path folder;

    @BeforeEach
    void forgetWarnings() {
        Warnings.clear();
    }

    private SystemDescriptor load(String like, String rest) throws IOException {
        return SystemFiles.load(Files.writeString(folder.resolve("mine.yaml"),
                "like: " + like + "\ntitle: Mine\n" + rest).toString());
    }

    private static Application application(SystemDescriptor system) {
        return system.procedures().application().get().application();
    }

    private static String configuration(SystemDescriptor system) {
        return system.nodes().files().get("/openbao.hcl").text();
    }

    @Test
    void anApplicationKeepsWhatItDoesNotSet() throws IOException {
        Application shipped = application(SystemFiles.load("openbao"));
        Application mine = application(load("openbao", "application:\n  client: {retries: 8}"));
        assertEquals(shipped.names(), mine.names());
        assertEquals(shipped.mix(), mine.mix());
        assertEquals(8, mine.policy().retries());
        assertEquals(60_000_000_000L, mine.policy().timeout());
        assertEquals(shipped.policy().backoff(), mine.policy().backoff());
        assertEquals(List.of(), Warnings.all());
    }

    @Test
    void aMixIsOneValue() throws IOException {
        assertEquals(Map.of("login", 1.0, "read", 3.0),
                application(load("openbao-tls", "application: {mix: {login: 1, read: 3}}")).mix());
    }

    @Test
    void aCompleteApplicationIsMergedUnlessItDropsTheShippedOne() throws IOException {
        String own = "application: {operations: {health: {ask: GET /v1/sys/health}}}\n";
        assertTrue(application(load("openbao", own)).names().containsAll(List.of("login", "health")));
        assertFalse(application(load("openbao", own + "change: [{from: 'application: openbao', to: ''}]")).names()
                .contains("login"));
        assertEquals(List.of(), Warnings.all());
    }

    @Test
    void anApplicationThatWorksOnlyAloneHasToDropTheShippedOne() throws IOException {
        String own = "application: {operations: {signin: {ask: POST /in, keep: {token: /id}}}}\n";
        String drop = "{from: 'application: openbao', to: ''}";
        assertTrue(assertThrows(ProfileException.class, () -> load("openbao", own)).getMessage().contains(drop));
        assertEquals(List.of("read", "write", "signin"),
                application(load("openbao", own + "change: [" + drop + "]")).names());
    }

    @Test
    void everyShippedDescriptorCanBeExtended() throws IOException {
        for (String name : SystemFiles.FILES.packed()) {
            SystemDescriptor shipped = SystemFiles.load(name);
            SystemDescriptor mine = load(name, "");
            assertEquals(shipped.nodes().files().toString(), mine.nodes().files().toString(), name);
            assertEquals(shipped.requirements().tls(), mine.requirements().tls(), name);
        }
        assertEquals(List.of(), Warnings.all());
        assertTrue(configuration(load("openbao-tls", "change: [{from: /tls.key, to: /my.key}]")).contains("/my.key"));
    }

    @Test
    void anAliasMergesWithTheKeyThatItNames() throws IOException {
        assertEquals(SystemFiles.load("etcd").operations().keySet(),
                load("etcd", "clients: {operations: {local-read: {headers: {A: b}}}}").operations().keySet());
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "2, 4", "10, 2"})
    void furtherLinesTakeTheIndentationOfTheMatchUnlessTheyBringTheirOwn(int written, int result) throws IOException {
        String text = configuration(load("openbao", "change:\n  - {from: 'node_id = \"${node}\"', to: \"node_id = 1\\n"
                + " ".repeat(written) + "performance_multiplier = 1\"}"));
        assertTrue(text.contains("node_id = 1\n" + " ".repeat(result) + "performance_multiplier = 1\n"), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {from: 'seal: 32}', to: 'seal: [32'} | 5:29: change[2].to: this replacement breaks the descriptor of openbao
            {from: 'build: openbao', to: 'bild: openbao'} | 5:34: processes.openbao.bild: unknown key
            {from: 'seal: 32', to: 'other: 32'} | 1:7: in systems/openbao.yaml:19:21: processes.openbao.files
            """)
    void anErrorNamesTheLineOfTheFileThatCausesIt(String change, String expected) {
        String error = assertThrows(ProfileException.class,
                () -> load("openbao", "change:\n  - {from: trace, to: debug}\n  - " + change)).getMessage();
        assertTrue(error.contains("mine.yaml:" + expected), error);
    }
}
