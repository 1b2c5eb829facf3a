package dev.longhaul.chaos.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.Event;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The pod of a client region, through which a user's own containers join a running cluster. */
public final class ClientPod {
    private static final String SERVICE_LABEL = "com.docker.compose.service";

    private final Owner owner;
    private final String id;
    private final String image;

    /** @throws EngineException if the pod does not exist */
    public ClientPod(Engine engine, String id) {
        ContainerConfig config = EngineException.translating("inspecting the client pod " + id,
                () -> engine.client().inspectContainerCmd(id).exec().getConfig());
        Map<String, String> labels = config.getLabels();
        this.owner = new Owner(engine, labels.get(Engine.LABEL), labels.get(Engine.CLUSTER_LABEL));
        this.id = id;
        this.image = config.getImage();
    }

    /** The pod's own image, which always has a shell. */
    public String image() {
        return image;
    }

    /**
     * The options of {@code docker run} for a container in this pod. The container is removed with the cluster, and
     * cannot send packets around the links. The engine keeps no log of it, because its output may contain secrets.
     */
    public List<String> runOptions() {
        List<String> options = new ArrayList<>(List.of("--network=container:" + id, "--cap-drop=NET_RAW",
                "--cap-drop=NET_ADMIN", "--log-driver=none"));
        owner.labels().forEach((name, value) -> options.add("--label=" + name + "=" + value));
        return options;
    }

    /** Reports the name and the exit status of each Compose service of the cluster that exits from now on. */
    public Closeable watchExits(BiConsumer<String, String> listener) {
        return owner.client().eventsCmd().withEventFilter("die")
                .withLabelFilter(Map.of(Engine.CLUSTER_LABEL, owner.cluster()))
                .exec(new ResultCallback.Adapter<Event>() {
                    @Override
                    public void onNext(Event event) {
                        Map<String, String> attributes = event.getActor().getAttributes();
                        if (attributes.containsKey(SERVICE_LABEL)) {
                            listener.accept(attributes.get(SERVICE_LABEL),
                                    attributes.getOrDefault("exitCode", "unknown"));
                        }
                    }
                });
    }
}
