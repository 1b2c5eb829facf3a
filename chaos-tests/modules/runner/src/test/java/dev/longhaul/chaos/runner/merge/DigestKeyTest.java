package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.cluster.SystemInputs;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.UserCache;
import dev.longhaul.chaos.runner.merge.DigestKey.Match;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigestKeyTest {
    private static final DigestKey OURS = new DigestKey("ours");
    private static final DigestKey THEIRS = new DigestKey("theirs");

    @TempDir
    private Path folder;

    private Digest digest(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Digest.of(Files.writeString(file, text));
    }

    private static String stored(DigestKey key, Digest digest) {
        return key.keyed(DigestKey.plain(digest));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            admin_password.txt | %s                                         | SAME
            secrets/db         | %s                                         | SAME
            .pgpass            | db:5432:*:app:%s                           | SAME
            app.env            | ENCRYPTION_KEY=%s                          | SAME
            a.yaml             | command: [valkey-server, --requirepass, %s] | SAME
            a.yaml             | REDISCLI_AUTH: %s                          | SAME
            a.yaml             | BAO_DEV_ROOT_TOKEN_ID: %s                  | SAME
            a.yaml             | environment: [PGPASSWORD_SUPERUSER=%s]     | SAME
            a.yaml             | ask: curl -u admin:%s localhost            | SAME
            a.yaml             | ask: GET /a?key=%s                         | SAME
            a.sh               | curl -H 'Authorization: Token %s' localhost | SAME
            a.yaml             | url: pg://app:%s@db                        | SAME
            a.yaml             | dataKey: %s                                | SAME
            a.yaml             | adminToken: {value: %s}                    | SAME
            a.yaml             | env: [{name: ADMIN_PASSWORD, value: %s}]   | SAME
            a.yaml             | ask: GET /a?code=%s                        | DIFFERENT
            a.yaml             | body: '{"a": "%s"}'                        | DIFFERENT
            a.yaml             | run: [client, -a, %s]                      | DIFFERENT
            a.yaml             | target: http://a/?code=%s                  | DIFFERENT
            a.yaml             | is: %s                                     | DIFFERENT
            a.conf             | seal %s                                    | DIFFERENT
            notes              | %s                                         | DIFFERENT
            """)
    void aReaderCannotTellTheRightGuessFromAWrongOne(String name, String text, Match forTheOwner) throws IOException {
        Random random = new Random(text.hashCode());
        String other = stored(OURS, digest(name, text.formatted("Other-2025")));
        for (String form : List.of("Winter-%d", "%x7q", "Zq%X_a!", "9%d1", "blue-horse-%o")) {
            String secret = form.formatted(random.nextInt(1 << 16, 1 << 24));
            Digest digest = digest(name, text.formatted(secret));
            String stored = stored(OURS, digest);

            assertThat(digest.outline()).as(secret).isEqualTo(digest(name, text.formatted("swordfish")).outline());
            assertThat(stored.replace(digest.outline(), "")).doesNotContain(secret, UserCache.digest(secret),
                    digest.content(), digest.released());
            assertThat(THEIRS.compare(stored, DigestKey.plain(digest))).isEqualTo(Match.UNVERIFIED);
            assertThat(OURS.compare(stored, other)).as(secret).isEqualTo(forTheOwner);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml      | ttl: %s                           | 20    | 30           | DIFFERENT
            a.yaml      | TOKEN_TTL: %s                     | 30s   | 1h           | DIFFERENT
            a.yaml      | image: store:%s                   | slim  | full         | DIFFERENT
            a.yaml      | command: [--election-timeout=%s]  | 1000  | 2500         | DIFFERENT
            a.yaml      | ask: GET /v1/kv?%s                | stale | consistent   | DIFFERENT
            a.yaml      | topologyKey: kubernetes.io/%s     | zone  | hostname     | DIFFERENT
            a.conf      | synchronous_commit = '%s'         | local | remote_apply | DIFFERENT
            valkey.conf | appendfsync %s                    | no    | always       | DIFFERENT
            a.cfg       | syncLimit=%s                      | 5     | 2            | DIFFERENT
            a.yaml      | ask: GET /v1/%s                   | kv    | cubbyhole    | DIFFERENT
            a.yaml      | KEY_TYPE: %s                      | rsa   | ec           | UNVERIFIED
            """)
    void aChangedSettingNeverMatches(String name, String text, String from, String to, Match acrossHosts)
            throws IOException {
        Digest before = digest(name, text.formatted(from));
        Digest after = digest(name, text.formatted(to));

        assertThat(OURS.compare(stored(THEIRS, before), stored(THEIRS, after))).isEqualTo(Match.DIFFERENT);
        assertThat(OURS.compare(stored(OURS, before), stored(THEIRS, after))).isEqualTo(acrossHosts);
        assertThat(OURS.compare(before.released(), stored(OURS, after))).isEqualTo(Match.DIFFERENT);
        assertThat(OURS.compare(before.released(), stored(OURS, before))).isEqualTo(Match.SAME);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"a.yaml | BAO_HSM_PIN: %s", "a.hcl | pin = \"%s\"", "a.env | ADMIN_PW=%s",
            "a.yaml | account: %s", "a.yaml | run: [client, --timeout, 5, -a, %s]", "a.yaml | ask: GET /a?code=%s",
            "a.conf | timeout 5 unlock %s", "notes | %s"})
    void aSecretThatLooksLikeASettingIsInNoPlainHash(String name, String text) throws IOException {
        for (String secret : List.of("4821", "7", "123000", "1234s", "12.05.1990", "/swordfish")) {
            assertThat(digest(name, text.formatted(secret)).outline()).as(secret)
                    .isEqualTo(digest(name, text.formatted("swordfish")).outline());
        }
    }

    @Test
    void aTokenInAChartsAddressIsInNoPlainHash() {
        assertThat(Digest.ofAddress("oci://host/4821/store[1.0]").outline())
                .isEqualTo(Digest.ofAddress("oci://host/7350/store[1.0]").outline())
                .isNotEqualTo(Digest.ofAddress("oci://host/4821/store[2.0]").outline());
    }

    /** If this fails after a change that shapes no trial, undo the change in {@code SystemInputs.asReleased}. */
    @Tag("long")
    @Test
    void shippedSystemsMatchTheirReleasedDigestsOnAnyHost() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/released/4da79282-digests.txt"))) {
            SystemDescriptor system = SystemFiles.load(line.split(" ")[0]);
            JsonNode released = new ObjectMapper().readTree(line.split(" ")[1]);
            Map<String, Map<String, Digest>> inputs = SystemInputs.digests(system);

            // These changes shape trials: the connection pool, a leader that needs no majority, and the standby's site.
            Map<String, String> changed = Map.of("processes", "openbao-(patroni.*|postgres|replica)|patroni.*",
                    "roles", "openbao-(patroni.*|postgres)|patroni.*", "lists", "(openbao-)?patroni.*",
                    "placement", "openbao-patroni.*", "setup", "patroni.*");
            Map<String, Digest> parts = new HashMap<>(inputs.get("the descriptor of " + system.name()));
            if (system.name().startsWith("patroni")) {
                assertThat(parts.remove("placement")).as("a new part").isNotNull();
            }

            assertThat(SystemInputs.isShipped(system, inputs)).isTrue();
            assertThat(parts).hasSize(released.size())
                    .allSatisfy((part, now) -> {
                        boolean differs = system.name().matches(changed.getOrDefault(part, ""));
                        assertThat(OURS.compare(released.path(part).asText(), DigestKey.plain(now)))
                                .as(system.name() + " " + part).isEqualTo(differs ? Match.DIFFERENT : Match.SAME);
                    });
        }
    }

    @Test
    void aLargeDirectoryCountsAsBytes() throws IOException {
        String source = "value = compute(argument)\n".repeat(50_000);
        Files.writeString(folder.resolve("a.py"), source);
        Digest before = Digest.of(folder);
        Files.writeString(folder.resolve("a.py"), source + "# comment");

        assertThat(OURS.compare(stored(OURS, before), stored(OURS, Digest.of(folder)))).isEqualTo(Match.DIFFERENT);
        assertThat(OURS.compare("0123456789abcdef", stored(OURS, before))).isEqualTo(Match.UNVERIFIED);
    }
}
