package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.record.Masking;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactionTest {
    @Test
    void theStartOfOneSecretDoesNotUncoverTheEndOfAnother() {
        assertThat(new Redaction(List.of("app:example-one", "example-two")).apply("as app:example-two."))
                .isEqualTo("as (secret).");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "{\"auth\":{\"client_token\":\"root\"}} | {\"auth\":{\"client_token\":\"(secret)\"}}",
            "{\"data\":{\"db\":\"hunter2\",\"is\":\"voter\"}} | {\"data\":{\"db\":\"(secret)\",\"is\":\"voter\"}}",
            "{\"keys\":[\"ab\"],\"sealed\":true} | {\"keys\":[\"(secret)\"],\"sealed\":true}",
            "0f8fad5b-d9cb-469f-a165-70867728950e | (secret)", "Key 1  c2VhbGVkc2VhbGVkc2VhbGVk== | Key 1  (secret)",
            "user=app password=hunter2 | user=app password=(secret)",
            "{\"errors\": [\"token: permission denied\"]} | {\"errors\": [\"token: permission denied\"]}",
            "/var/lib/store/member/snap/db: no such file | /var/lib/store/member/snap/db: no such file"})
    void aQuotedResponseHidesWhateverCouldBeACredential(String response, String shown) {
        assertThat(new Redaction(List.of()).quote(response)).isEqualTo(shown);
    }

    @Test
    void aSecretThatReadsLikeANameIsHiddenOnlyInAProductsText() {
        List<String> names = List.of("postgres", "ap-northeast-1", "/home/Ada/project2", "valkey/valkey:9.1");
        names.forEach(Redaction::register);
        Redaction.register("pass4Registered");

        assertThat(names).allMatch(name -> Masking.apply(name).equals(name))
                .allMatch(name -> new Redaction(names).apply(name).equals("(secret)"));
        assertThat(Masking.apply("cGFzczRSZWdpc3RlcmVk")).isEqualTo("(secret)");
    }

    @Test
    void credentialsWrittenIntoAFileAreFound() {
        assertThat(WrittenSecrets.in(Yaml.parse("store.yaml", """
                environment: {DB_PASSWORD: in-environment, DB_USER: not-a-secret, ROOT_TOKEN: "${secret.token}"}
                headers: {Authorization: Bearer in-a-header}
                run: [client, --password, in-a-command]
                body: '{"password":"in-a-body"}'
                files: {db.conf: "requirepass in-a-file-1"}
                secrets: {licence: NAME_OF_A_VARIABLE}
                """))).contains("in-environment", "in-a-header", "in-a-command", "in-a-body", "in-a-file-1")
                .doesNotContain("not-a-secret", "NAME_OF_A_VARIABLE", "${secret.token}");
    }

    @Test
    void aRequestsShortValuesAreHiddenButNotItsMethodPathOrSwitches() {
        assertThat(WrittenSecrets.possible(Yaml.parse("store.yaml", """
                ask: curl -X DELETE 'localhost/mounts/transit?a=4821&b=plum&type=transit&c=true&ttl=30s'
                """))).contains("4821", "plum").doesNotContain("curl", "DELETE", "transit", "true", "30s");
    }

    @Test
    void shippedDescriptorsHaveNoWordThatWouldBeMasked() {
        assertThat(SystemFiles.names()).allSatisfy(
                name -> assertThat(WrittenSecrets.possible(SystemFiles.load(name).spots().document())).as(name)
                        .isEmpty());
    }
}
