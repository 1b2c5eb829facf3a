package dev.longhaul.chaos.container.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest implements RunningPlatform.Listener {
    private static final long MINUTE = 60_000_000_000L;

    private final List<String> heard = new ArrayList<>();
    private final List<RunEvent.Resource> noted = new ArrayList<>();
    private final ClusterState state = new ClusterState(this);

    private void report(String object, Object... values) {
        state.accept(Documents.JSON.createObjectNode().set("object", Documents.object(object, values)), 0);
    }

    private void running(String pod, String node, String container) {
        report("""
                kind: Pod
                metadata: {name: %s, namespace: %s, ownerReferences: [{kind: StatefulSet, name: db}]}
                spec: {nodeName: %s, containers: [{name: main}]}
                status:
                  conditions: [{type: Ready, status: "True"}]
                  containerStatuses: [{name: main, containerID: "containerd://%s", state: {running: {}}}]
                """, pod, pod.startsWith("kube-") ? "kube-system" : "default", node, container);
    }

    @Test
    void aRestartedNodeIsNotReadyUntilItsPodsHaveNewContainers() {
        running("db-0", "a", "1");
        running("kube-proxy-a", "a", "2");
        assertThat(state.forwards("a", MINUTE)).isTrue();
        state.restarted("a");
        running("db-0", "a", "1");
        running("kube-proxy-a", "a", "2");
        assertThat(state.forwards("a", MINUTE)).isFalse();
        assertThat(state.unready(0, true)).contains(Reason.own("pod db-0 is restarting"));
        running("db-0", "a", "3");
        running("kube-proxy-a", "a", "4");
        assertThat(state.unready(0, true)).isEmpty();
        assertThat(heard).containsExactly("started db-0", "started db-0");
    }

    @Test
    void aNoteCarriesTheStateOfItsResource() {
        state.beginNotes();
        running("db-0", "a", "1");
        report("{kind: Pod, metadata: {name: db-0, namespace: default}, spec: {nodeName: a}}");
        report("""
                kind: EndpointSlice
                metadata: {labels: {kubernetes.io/service-name: db}}
                endpoints: [{targetRef: {name: db-0}}]
                """);
        assertThat(noted).containsExactly(new RunEvent.Resource.Pod("db-0", "a", true),
                new RunEvent.Resource.Pod("db-0", "a", false), new RunEvent.Resource.Endpoints("db", List.of("db-0")));
    }

    @Test
    void aNewWatchDropsWhatWasDeletedMeanwhile() {
        report("{kind: Node, metadata: {name: a}, status: {conditions: [{type: Ready, status: 'True'}]}}");
        running("db-0", "a", "1");
        state.beginNotes();
        state.accept(Documents.object("{kind: PodList, items: [{metadata: {name: db-1}}]}"), 0);
        assertThat(state.servers()).extracting(PodState::name).containsExactly("db-1");
        assertThat(heard).containsExactly("started db-0", "Pod db-0 is deleted", "Pod db-1 is pending");
    }

    @Test
    void notesOnlyChangesAfterTheSetup() {
        String node = "{kind: Node, metadata: {name: a}, status: {conditions: [{type: Ready, status: '%s'}]}}";
        report(node, "True");
        state.beginNotes();
        report(node, "True");
        report(node, "Unknown");
        report("""
                kind: EndpointSlice
                metadata: {labels: {kubernetes.io/service-name: db}}
                endpoints: [{targetRef: {name: db-1}}, {targetRef: {name: db-0}, conditions: {ready: false}}]
                """);
        report("{kind: Secret, data: {generated: c3dvcmRmaXNo}}");
        assertThat(heard).containsExactly("Node a is NotReady", "Service db leads to db-1", "secret swordfish");
    }

    @Test
    void aStuckPodHasTheReasonThatKubernetesGives() {
        String pod = "{kind: Pod, metadata: {name: p}, status: {%s}}";
        report(pod, "conditions: [{type: PodScheduled, reason: Unschedulable, message: no room}]");
        assertThat(state.stuck(1, List.of())).isEmpty();
        assertThat(state.stuck(MINUTE, List.of()))
                .contains("Kubernetes cannot start the pod p. Unschedulable: no room");
        report(pod, "initContainerStatuses: [{state: {waiting: {reason: ErrImagePull, message: no route}}}]");
        assertThat(state.stuck(1, List.of())).contains("Kubernetes cannot start the pod p. ErrImagePull: no route");
        report(pod, "containerStatuses: [{state: {waiting: {reason: CrashLoopBackOff, message: waits}}}]");
        assertThat(state.stuck(MINUTE, List.of())).isEmpty();
    }

    @Test
    void aPodIsStuckWithoutItsSecretOrCapabilityButNotWhileItsImageIsCopied() {
        String pod = "{kind: Pod, metadata: {name: p}, spec: {volumes: [{secret: {secretName: license}}]},"
                + " status: {phase: Pending, containerStatuses: [{state: {%s}}]}}";
        List<String> absent = List.of("the Secret license");
        report(pod, "waiting: {reason: ErrImageNeverPull, message: absent}");
        assertThat(state.stuck(MINUTE, List.of())).isEmpty();
        assertThat(state.stuck(MINUTE, absent).orElseThrow()).contains("It needs the Secret license");
        report("{kind: Secret, metadata: {name: license}, data: {key: c3dvcmRmaXNo}}");
        assertThat(state.stuck(MINUTE, absent)).isEmpty();
        assertThat(state.secretValue("license.key")).contains("swordfish");
        report(pod, "terminated: {message: 'unable to apply caps: operation not permitted'}");
        assertThat(state.stuck(1, absent).orElseThrow()).contains("a capability that the nodes lack");
    }

    @ParameterizedTest
    @CsvSource({"RollingUpdate, 2, 3, 3, ''", "RollingUpdate, 2, 2, 3, has 2 of 3 ready pods", "OnDelete, 2, 3, 0, ''",
            "RollingUpdate, 1, 3, 3, is still replacing its pods",
            "RollingUpdate, 2, 3, 1, is still replacing its pods"})
    void aWorkloadIsReadyAfterItsRollout(String strategy, int observed, int ready, int updated, String problem) {
        report("""
                kind: StatefulSet
                metadata: {name: db, generation: 2}
                spec: {replicas: 3, updateStrategy: {type: %s}}
                status: {observedGeneration: %d, readyReplicas: %d, updatedReplicas: %d}
                """, strategy, observed, ready, updated);
        assertThat(Reason.join("", state.unready(0, true)).ownWords().replace("the StatefulSet db ", ""))
                .isEqualTo(problem);
    }

    @Test
    void warnsIfAQuorumSharesAZone() {
        Stream.of("a", "b", "c").forEach(node -> running("db-" + node, node, node));
        assertThat(new PodPlacement(Map.of("a", "x", "b", "y", "c", "z"), state.servers()).warnings()).isEmpty();
        PodPlacement crowded = new PodPlacement(Map.of("a", "x", "b", "x", "c", "z", "control-plane", "z"),
                state.servers());
        assertThat(crowded.warnings()).singleElement().asString().contains("quorum of db", "x has 2 of its 3 pods");
        assertThat(crowded.text() + crowded.controlPlane()).contains("db-b on b (x)", "DNS are in z");
        assertThat(PodPlacement.labels("eu-west-3a")).containsEntry("topology.kubernetes.io/region", "eu-west-3");
    }

    @Override
    public void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources) {
        heard.add(text.text());
        noted.addAll(resources);
    }

    @Override
    public void warn(String text) {
        heard.add(text);
    }

    @Override
    public void secret(String value) {
        heard.add("secret " + value);
    }

    @Override
    public void started(String pod) {
        heard.add("started " + pod);
    }

    @Override
    public void failed(String why) {
        throw new AssertionError(why);
    }

    @Test
    void onlyALowInotifyLimitGetsAWarning() {
        assertThat(KubernetesCluster.inotifyWarning("128\n").orElseThrow()).contains("only 128",
                "fs.inotify.max_user_instances=512");
        assertThat(KubernetesCluster.inotifyWarning("512\n")).isEmpty();
        assertThat(KubernetesCluster.inotifyWarning("")).isEmpty();
    }
}
