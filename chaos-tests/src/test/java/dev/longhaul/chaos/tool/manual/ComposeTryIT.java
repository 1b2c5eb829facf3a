package dev.longhaul.chaos.tool.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.draft.Draft;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.chaos.runner.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks drafts against running projects. */
@Tag("acceptance")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ComposeTryIT {
    @TempDir
    private Path folder;
    private final List<String> passed = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private static String image() {
        return "'" + Containers.system("clients/valkey.yaml").images().get(0) + "'";
    }

    private Path compose(String services) throws IOException {
        Containers.requireCompose();
        return Files.writeString(folder.resolve("compose.yaml"),
                "name: tried\nx-base: &base {image: " + image() + "}\nservices:\n" + services.indent(2));
    }

    private RunConfig config(String text) throws IOException {
        return new RunProperties(Map.of("systems", Files.writeString(folder.resolve(Draft.FILE), text).toString(),
                "suites", "TimeToLeader", "faults", "kill", "trials", "1", "client.rate", "2", "client.keys", "4",
                "client.timeout", "5s")).run(1);
    }

    private Optional<String> tried(String services, String keys) throws IOException {
        compose("kv: {<<: *base, command: valkey-server --protected-mode no}\n" + services);
        return new SystemTry(config("""
                compose: compose.yaml
                topology: single-zone
                failover: 3 s
                clients: {connect: "kv:6379", image: kv}
                write: {ask: "RUN valkey-cli -h $HOST set ${key} ${value}", text: OK}
                """ + keys.replace("IMAGE", image())), passed::add, warnings::add).run();
    }

    @Test
    void namesJobsThatDoNotEndWellAndServicesThatNoRequestNeeds() throws IOException {
        assertThat(tried("""
                app: {image: example/app, entrypoint: [sleep, "999"]}
                gate: {image: example/gate, command: --protected-mode no}
                done: {<<: *base, entrypoint: ["true"]}
                broken: {<<: *base, entrypoint: [sh, -c, exit 3]}
                server: {<<: *base, entrypoint: [sleep, "999"]}
                """, """
                regions: {1: [kv, app, gate]}
                jobs: [done, broken, server]
                images: {app: IMAGE, gate: IMAGE}
                read: {ask: "RUN valkey-cli -h gate ping >/dev/null && valkey-cli -h $HOST get ${key}"}
                """)).isEmpty();

        assertThat(passed).contains("the job done exited with status 0").asString().contains("requests depend on gate");
        assertThat(warnings).satisfiesExactly(
                broken -> assertThat(broken).startsWith("the job broken exited with status 3"),
                server -> assertThat(server).startsWith("the job server is still running"),
                app -> assertThat(app).startsWith("no request depends on app:"));
    }

    @Test
    void aRestartPolicyDoesNotHideATargetThatExits() throws IOException {
        assertThat(tried("keygen: {<<: *base, entrypoint: [sleep, '3'], restart: always}", """
                regions: {1: [kv, keygen]}
                read: {ask: "RUN valkey-cli -h $HOST get ${key}"}
                """)).get().asString().contains("keygen exited", "'jobs'");
    }

    /** The first copy comes later than any settling time, so only the draft's own step can wait for it. */
    @Test
    void aDraftWaitsUntilAReplicaCanTakeOver() throws IOException {
        Path compose = compose("""
                kv:
                  <<: *base
                  scale: 6
                  command: valkey-server --cluster-enabled yes --cluster-node-timeout 3000 --protected-mode no
                    --repl-diskless-sync-delay 30 --appendonly yes
                form:
                  <<: *base
                  command: sh -c 'until valkey-cli --cluster create $$(seq -f kv-%g:6379 6) --cluster-replicas 1
                    --cluster-yes; do sleep 1; done'
                """);
        Draft draft = new Draft(ComposeProject.load(new ComposeProject.Source(List.of(compose), Map.of(), List.of())),
                "us-eu-ap", Drafts.REGIONS, folder.resolve(Draft.FILE), List.of(), Optional.empty());

        assertThat(new Experiment(config(draft.text().replaceFirst("failover: .*", "failover: 8 s")), System.out)
                .run(folder.resolve("runs")).analysis().trials()).extracting(one -> one.trial().outcome().name())
                .containsOnly("OK");
    }
}
