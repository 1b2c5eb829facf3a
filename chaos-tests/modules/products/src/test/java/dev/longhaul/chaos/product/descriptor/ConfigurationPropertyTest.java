package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.longhaul.text.BadFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded tests of the readers. {@code -Dconfiguration.seeds} sets their length. */
class ConfigurationPropertyTest {
    private static final int SEEDS = Integer.getInteger("configuration.seeds", 3);
    private static final List<String> DECOYS = List.of("NAME=7", "NAME: 7", "--NAME=7", "x --NAME 7", "VARIABLE=7",
            "{{ NAME }}", "${NAME}", "k<%=7x", "{% if", "openbao.example", "synchronous_mode: true", "--config-file=x",
            "a;VARIABLE=7", "/* # //", "title: x", "sentinel NAME m 7", "storage raft { NAME = 7 }", "<<EOF");
    private static final Map<String, String> VARIABLES = Map.of("heartbeat-interval", "ETCD_HEARTBEAT_INTERVAL",
            "election-timeout", "ETCD_ELECTION_TIMEOUT", "tickTime", "ZOO_TICK_TIME", "initLimit", "ZOO_INIT_LIMIT",
            "syncLimit", "ZOO_SYNC_LIMIT", "down-after-milliseconds", "SENTINEL_DOWN_AFTER", "failover-timeout",
            "SENTINEL_FAILOVER_TIMEOUT");
    /** The text between « and » is repeated for each setting, ¿ is a decoy, and ~ is a line break. */
    private static final Map<String, List<String>> FILES = Map.of("vault",
            List.of("# ¿~api_addr = \"¿\"~storage \"raft\" {~«  NAME = VALUE // ¿~»}~",
                    "{\"a\": \"¿\", \"storage\": {\"raft\": {«\"NAME\": \"VALUE\", »\"node_id\": \"¿\"}}}~"),
            "consul", List.of("server = true # ¿~encrypt = \"¿\"~performance {~«  NAME = VALUE~»}~",
                    "{\"server\": true, \"encrypt\": \"¿\"}~«{\"performance\": {\"NAME\": VALUE}}~»"),
            "etcd", List.of("# ¿~name: '¿'~initial-cluster: a~«NAME: VALUE # ¿~»"),
            "patroni", List.of("scope: '¿'~bootstrap:~  dcs:~«    NAME: VALUE # ¿~»    a: '¿'~",
                    "{«\"NAME\": VALUE,~»\"maximum_lag_on_failover\": 1, \"a\": \"¿\"}~"),
            "zookeeper", List.of("!¿~ssl.keyStore.password=¿~«NAME=VALUE~#¿~»"),
            "valkey", List.of("# ¿~sentinel monitor m h 1 2~requirepass \"¿\"~«sentinel NAME m VALUE~»"));
    private static final List<UnaryOperator<String>> FILE_WRAPPERS = List.of(text -> text, text -> text.indent(4),
            text -> text.replace("\n", "\r\n"), text -> "kind: ConfigMap\ndata:\n  a.conf: |\n" + text.indent(4),
            text -> "---\nkind: Service\nmetadata: {annotations: {a: '¿'}}\n---\n# ¿\nkind: Secret\nstringData:\n"
                    + "  password: '¿'\n  main: |-\n" + text.indent(4),
            text -> "{\"kind\": \"List\", \"items\": [{\"data\": {\n\t\"a.conf\": \""
                    + text.replace("\"", "\\\"").replace("\n", "\\n") + "\"}}]}",
            text -> "a:\n  password: '¿'\n  anything: |\n" + text.indent(4),
            text -> "#!/bin/sh\n# ¿\ncat >/etc/a <<'END'\n" + text + "END\n");
    private static final List<String> ENVIRONMENTS = List.of("# ¿~A='¿'~«VARIABLE=\"VALUE\"~»",
            "[Unit]~Description=¿~[Service]~; ¿~Environment=«\"VARIABLE=VALUE\" »\"A=¿\"~",
            "spec:~  containers:~  - env:~«    - name: VARIABLE # ¿~      value: 'VALUE'~»    - {name: A, value: '¿'}",
            "{\"spec\": {\"containers\": [{\"env\": [«{\"value\": \"VALUE\", \"name\": \"VARIABLE\"},~»"
                    + "{\"name\": \"A\", \"value\": \"¿\"}]}]}}",
            "kind: ConfigMap~data:~  A: '¿'~«  VARIABLE: 'VALUE'~»", "FROM a~# ¿~«ENV VARIABLE VALUE~»",
            "«- {name: VARIABLE, value: VALUE}~»", "docker run«  -e VARIABLE=VALUE \\~» -e 'A=¿' image");
    private static final Map<String, List<String>> OWN_WRAPPERS = Map.of("vault", List.of(
            "server:~  standalone: {config: 'storage raft { performance_multiplier = 7 }'}~  ha:~    enabled: true~"
                    + "    raft:~      enabled: true~      config: |~        storage \"raft\" { # ¿~"
                    + "«          NAME = VALUE~»        }",
            "spec: {config: {storage: {raft: {«NAME: VALUE, »node_id: '¿'}}}}"),
            "consul", List.of("client: {extraConfig: 'performance { raft_multiplier = 7 }'}~server:~  extraConfig: |~"
                    + "«    {\"encrypt\": \"¿\", \"performance\": {\"NAME\": VALUE}}»",
                    "consul agent -encrypt='¿'« -hcl 'performance { NAME = VALUE }'»"),
            "etcd", List.of("etcd:~  local:~    extraArgs:~«      NAME: \"VALUE\" # ¿~»      name: '¿'",
                    "etcd: {local: {extraArgs: [«{name: NAME, value: 'VALUE'},~» {name: name, value: '¿'}]}}",
                    "token: '¿'~etcd-arg:~«- NAME=VALUE~»", "ExecStart=k3s server --token '¿'« --etcd-arg=NAME=VALUE»",
                    "«- --NAME=VALUE # ¿~»", "one: bin/etcd« --NAME VALUE»",
                    "cluster:~  id: '¿'~  etcd:~    extraArgs:~«      NAME: 'VALUE'~»",
                    "services:~  etcd:~    extra_args: # ¿~«      NAME: VALUE~»",
                    "[Service]~ExecStart=etcd --election-timeout=7~ExecStart=~ExecStart=/bin/etcd \\~# ¿~"
                            + "«  --NAME VALUE \\~»  --name='¿'",
                    "containers:~- {name: agent, args: [--heartbeat-interval=7]}~- name: etcd~  command:~  - etcd~"
                            + "«  - --NAME=VALUE~»  - '--name=¿'",
                    "containers:~- command: [sh, -c]~  args:~  - |~    echo '¿'~    exec etcd« --NAME=VALUE»"),
            "patroni", List.of("kind: postgresql~spec:~  teamId: '¿'~  patroni:~«    NAME: VALUE~»",
                    "spec:~  numberOfInstances: 3~  patroni: {«NAME: VALUE, »a: '¿'}",
                    "env:~- name: SPILO_CONFIGURATION~  value: |~    bootstrap:~      dcs:~«        NAME: VALUE~»"),
            "zookeeper", List.of("auth: {clientPassword: '¿'}~«NAME: VALUE~»"),
            "valkey", List.of("spec:~  sentinel:~    customConfig: # ¿~«    - NAME VALUE~»"));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"vault, openbao", "consul, consul", "etcd, etcd", "patroni, patroni", "zookeeper, zookeeper",
            "valkey, sentinel"})
    void theSettingsThatAreReadEqualThoseWritten(String system, String settings) throws IOException {
        Map<String, Long> defaults = TuningFiles.named(settings).defaults();
        List<String> forms = new ArrayList<>(OWN_WRAPPERS.get(system));
        forms.addAll(VARIABLES.keySet().containsAll(defaults.keySet()) ? ENVIRONMENTS : List.of());
        Random random = new Random(1);
        for (int round = 0; round < SEEDS; round++) {
            Map<String, Long> written = new TreeMap<>();
            defaults.forEach((name, usual) -> {
                if (written.isEmpty() || random.nextInt(4) > 0) {
                    written.put(name, 8 + random.nextLong(2 * usual));
                }
            });
            for (String form : Stream.concat(forms.stream().map(one -> filled(one, written)), FILES.get(system).stream()
                    .flatMap(file -> FILE_WRAPPERS.stream().map(wrap -> wrap.apply(filled(file, written))))).toList()) {
                String text = Pattern.compile("¿").matcher(form).replaceAll(any -> Matcher
                        .quoteReplacement(named(pick(DECOYS, random), pick(List.copyOf(defaults.keySet()), random))));
                assertThatCode(() -> check(text, system, written)).as("%s", text).doesNotThrowAnyException();
            }
        }
    }

    private void check(String text, String system, Map<String, Long> written) throws IOException {
        ConfigurationFile file = ConfigurationFile.read(Files.writeString(folder.resolve("file"), text));

        assertThat(file.reading().system()).isEqualTo(system);
        assertThat(file.remarks()).isEmpty();
        assertThat(file.reading().found()).containsOnlyKeys(written.keySet()).allSatisfy((name, found) -> {
            assertThat(found.value()).isEqualTo(written.get(name));
            assertThat(text.lines().toList().get(found.line() - 1)).containsAnyOf(name, named("VARIABLE", name));
        });
    }

    private static String filled(String form, Map<String, Long> values) {
        return Pattern.compile("«(.*?)»").matcher(form).replaceAll(part -> Matcher.quoteReplacement(values.keySet()
                .stream().map(name -> named(part.group(1), name).replace("VALUE", values.get(name).toString()))
                .collect(Collectors.joining()))).replace("~", "\n");
    }

    private static String named(String text, String name) {
        return text.replace("NAME", name).replace("VARIABLE", VARIABLES.getOrDefault(name, "ETCD_ELECTION_TIMEOUT"));
    }

    private static String pick(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    @Tag("long")
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMutatedHclFileEndsInAResultOrAClearError() throws IOException {
        List<String> valid = Stream.of(FILES.get("vault"), FILES.get("consul"), OWN_WRAPPERS.get("vault"))
                .flatMap(List::stream).map(form -> filled(form, Map.of("performance_multiplier", 2L))).toList();
        List<String> pieces = List.of("{", "}", "[", "\"", "'", "${", "{{", "/*", "<<A\n", "\\", "=", "\n", "a ", "\0",
                "9", "-c ", "\"${", ": ", "&a ", "$(", ".", "😀");
        Random random = new Random(2);
        int read = 0;
        for (int round = 0; round < 75 * SEEDS; round++) {
            StringBuilder text = new StringBuilder(pick(valid, random).replace("¿", "hunter2"));
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(4),
                        pick(pieces, random).repeat(random.nextInt(25) == 0 ? 3000 : random.nextInt(3)));
            }
            Path file = Files.write(folder.resolve("v.hcl"), text.toString().getBytes(StandardCharsets.UTF_8));
            try {
                assertThat(ConfigurationFile.read(file).settings().toString()).doesNotContain("hunter2");
                read++;
            } catch (BadFile refused) {
                assertThat(refused).hasMessageStartingWith(file.toString()).hasMessageNotContaining("hunter2");
            }
        }
        assertThat(read).isBetween(5 * SEEDS, 70 * SEEDS);
    }
}
