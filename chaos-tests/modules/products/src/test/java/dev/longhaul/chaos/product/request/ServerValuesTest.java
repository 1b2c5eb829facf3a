package dev.longhaul.chaos.product.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.cluster.DescribedNodes;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a part is a method, {@code body} or the name of a header, and {@code ¶} is a line break. */
class ServerValuesTest {
    private static final List<String> KNOWN = List.of("v", "own");

    private final ServerValues values = new ServerValues();

    @BeforeEach
    void keep() {
        Warnings.clear();
        values.add(List.of("v"));
    }

    @AfterEach
    void forget() {
        Warnings.clear();
    }

    private String filled(String part, String text, String value) {
        Template given = Template.of(text.replace('¶', '\n'), KNOWN);
        Template root = Template.of("/", KNOWN);
        boolean method = part.matches("[A-Z]+");
        boolean body = part.equals("body");
        HttpAsked asked = values.request(
                new Ask(method ? part : "POST", method ? given : root, method || body ? Map.of() : Map.of(part, given),
                        body ? given : Template.of("", KNOWN)),
                Map.of("v", value.replace('¶', '\n'), "own", "a b"));
        return (method ? asked.path() : body ? asked.body() : asked.headers().get(part)).replace('\n', '¶');
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " » ", quoteCharacter = '§', textBlock = """
            GET » /s/${v} » a?b » /s/a%3Fb
            GET » /s/${v} » 100% » /s/100%25
            GET » /s/${v} » a/%2e%2e/b » /s/a%2F%252e%252e%2Fb
            GET » /s/${v|json} » a b » /s/a%20b
            GET » /s?id=${v}&x=1 » a&x=2 » /s?id=a%26x%3D2&x=1
            body » id=${v}&x=1 » a&x=2 » id=a%26x%3D2&x=1
            body » {"a": "\\"", "id": "${v}"} » x", "admin": "1 » {"a": "\\"", "id": "x\\", \\"admin\\": \\"1"}
            body » {"${own}": "${v}"} » a¶b » {"a b": "a\\nb"}
            Authorization » Token token="${v}" » a"b » Token token="a\\"b"
            SQL » select '${v}' » x' or 'a » select 'x'' or ''a'
            SQL » select /* it's */ '${v}' » a'b » select /* it's */ 'a''b'
            RUN » get ${v} » a --force » get 'a --force'
            EXEC » get ${v} » a;b » get 'a;b'
            """)
    void aValueThatWouldAddStructureIsEncoded(String part, String text, String value, String expected) {
        filled(part, text, "plain");

        assertThat(filled(part, text, value)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " » ", quoteCharacter = '§', textBlock = """
            GET » /s/${v} » .. » ${v|raw}
            X-Token » ${v} » a¶Other: b » ${v|base64}
            X-Token » ${v|raw} » a¶Other: b » base64
            Cookie » session=${v} » a; admin=1 » ${v|url}
            body » {"id": ${v}} » 1, "admin": true » ${v|json} in quotes
            body » <id>${v}</id> » a</id><id>b » ${v|base64}
            SQL » select ${v} » 1 or 1=1 » ${v|sql} in quotes
            SQL » select '${v}' » a\\' or 1=1 » ${v|base64}
            SQL » select "${v}" » a" from "b » ${v|raw}
            RUN » sh -c 'get ${v}' » a;b » ${v|base64}
            RUN » echo `get ${v}` » a;b » ${v|base64}
            RUN » cat <<EOF¶${v}¶EOF » $(b) » ${v|base64}
            """)
    void aValueWithoutAnEncodingNamesTheFix(String part, String text, String value, String fix) {
        filled(part, text, "1");

        assertThatThrownBy(() -> filled(part, text, value)).isInstanceOf(DescriptorFailure.class)
                .hasMessageContaining(fix);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " » ", quoteCharacter = '§', textBlock = """
            GET » /v1/${v} » team/app/db » true
            GET » /v1/${v} » team%2Fdb » true
            GET » /v1/${v} » db?version=2&x=1 » true
            GET » /v1/${v|raw} » ../db » false
            GET » /s?ref=${v} » https://host:9311/v1/secrets/a-b » false
            GET » /s?${v} » page=2&limit=5 » true
            body » {"ref": "${v}"} » https://host:9311/v1/secrets/a-b » false
            body » {"ref": "${v}"} » a\\/b » true
            body » {"policy": ${v}} » {"paths": ["a", "b"]} » false
            body » {${v}} » "a": 1, "b": 2 » true
            body » ${v} » {"any": "text"}¶more » false
            Authorization » Bearer ${v} » a.b+c/d== » false
            Cookie » ${v} » a=1; b=2 » false
            SQL » select 1 where id in (${v}) » 1, 'b' » true
            SQL » select '${v}' » a;b--c » false
            EXEC » unseal ${v} » a+b/c== » false
            EXEC » join ${v} » host:1 --token 'a b' » true
            EXEC » ${v} » a && b » false
            EXEC » cat >key <<EOF¶${v}¶EOF » line¶line » true
            """)
    void whatReleasesSentSuccessfullyIsUnchanged(String part, String text, String value, boolean warns) {
        String expected = text.replace("${v|raw}", value).replace("${v}", value);

        assertThat(List.of(filled(part, text, value), filled(part, text, value))).containsOnly(expected);
        assertThat(Warnings.all()).hasSize(warns ? 1 : 0);
    }

    @Test
    void aValueIsEncodedOnlyOnceAndOnlyIfItIsTheServers() {
        assertThat(filled("GET", "/${v|url}/${v|base64|url}", "??? ")).isEqualTo("/%3F%3F%3F%20/Pz8%2FIA%3D%3D");
        assertThat(filled("RUN", "get ${own} ${v|sh}", "a b")).isEqualTo("get a b 'a b'");
    }

    @Test
    void theLineBreakAtTheEndOfAKeptBodyIsNoObstacle() {
        assertThat(filled("Authorization", "Bearer ${v}", "token¶")).isEqualTo("Bearer token");
        assertThat(filled("EXEC", "login ${v}", "token¶")).isEqualTo("login token");
    }

    @Test
    void whatOneApplicationOperationKeepsIsEncodedInTheNext() throws InterruptedException {
        DescribedNodes cluster = DescribedSystem.load("etcd")
                .deploy(new ClusterNames(SystemFiles.load("etcd"), new Loopback(3), "run", Optional.empty()));
        cluster.prepare(List.of("lease", "keep-alive"), 1);

        HttpAsked renewal = cluster.dialect().request(new Call.Named("keep-alive", Map.of("lease", "a\"b")));

        assertThat(renewal.body()).isEqualTo("{\"ID\":\"a\\\"b\"}");
        cluster.end();
    }

    @Test
    void aLongValueIsEncoded() {
        assertThat(filled("SQL", "select '${v}'", "a'".repeat(100_000))).hasSize(300_009);
    }

    @ParameterizedTest
    @ValueSource(strings = {"printf %s ${v}", "printf %s '${v}'", "printf %s \"${v}\"",
            "printf %s \"$(printf %s ${v})\"", "# it's a comment¶printf %s \\\"${v} | cut -c2-",
            "cat >/dev/null <<E¶it's¶E¶printf %s ${v}"})
    void aShellReceivesEvenAFirstValueAsText(String command) throws IOException {
        String value = "a'b\"c; echo $(echo d) `echo e` \\ $HOME *";

        Process shell = new ProcessBuilder("/bin/sh", "-c", filled("RUN", command, value).replace('¶', '\n')).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()).isEqualTo(value);
    }
}
