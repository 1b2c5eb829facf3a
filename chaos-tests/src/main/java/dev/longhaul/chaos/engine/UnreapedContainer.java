package dev.longhaul.chaos.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.DockerClientDelegate;
import com.github.dockerjava.api.command.CreateContainerCmd;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.RemoteDockerImage;

/**
 * A container that only Longhaul removes. Testcontainers' shutdown hook removes every container with its session label;
 * it would race with {@link Sweep}, and it dies with a stack trace when a removal is already in progress.
 */
class UnreapedContainer extends GenericContainer<UnreapedContainer> {
    UnreapedContainer(RemoteDockerImage image) {
        super(image);
        DockerClient client = dockerClient;
        dockerClient = new DockerClientDelegate() {
            @Override
            protected DockerClient getDockerClient() {
                return client;
            }

            @Override
            public CreateContainerCmd createContainerCmd(String name) {
                return withoutSessionLabel(client.createContainerCmd(name));
            }
        };
    }

    /** Testcontainers adds the label after all modifiers of the command, so only {@code exec} can remove it. */
    private static CreateContainerCmd withoutSessionLabel(CreateContainerCmd create) {
        return (CreateContainerCmd) Proxy.newProxyInstance(CreateContainerCmd.class.getClassLoader(),
                new Class<?>[]{CreateContainerCmd.class}, (self, method, arguments) -> {
                    if (method.getName().equals("exec")) {
                        create.getLabels().remove(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL);
                    }
                    try {
                        return method.invoke(create, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}
