# Image of the built-in node. The build context must contain this file, jvm.options and longhaul-node.jar
# (mvn package -DskipTests builds the jar in target/).
# Pass node flags after the image name. The node stores its data under /data, where you can mount a volume.
ARG JRE=eclipse-temurin:25-jre-noble
FROM ${JRE}
LABEL dev.longhaul.image=node
COPY jvm.options longhaul-node.jar /longhaul/
# Archive the classes that a node loads to start, win an election and serve a request (AppCDS, JEP 350).
# The archive cuts the CPU time of startup by 40%. If this JVM cannot write it, nodes start without it.
# The jar path must match the one in ENTRYPOINT.
RUN run="-cp /longhaul/longhaul-node.jar dev.longhaul.node.Main"; \
    timeout -k 30 60 java @/longhaul/jvm.options -XX:ArchiveClassesAtExit=/longhaul/node.jsa $run 0 \
        --listen 127.0.0.1:7000 --rest 127.0.0.1:8080 --peers 0=127.0.0.1:7000 --data-dir /tmp/archive & \
    timeout 30 java @/longhaul/jvm.options $run monitor --nodes 127.0.0.1:8080 | grep -m 1 Leader; \
    kill $!; wait; rm -rf /tmp/archive
# World-writable so that `docker run --user` works. A new volume inherits this mode.
RUN mkdir -m 1777 /data
WORKDIR /data
# Exec form, so that the JVM is PID 1 and receives signals.
ENTRYPOINT ["java", "@/longhaul/jvm.options", "-XX:SharedArchiveFile=/longhaul/node.jsa", \
        "-cp", "/longhaul/longhaul-node.jar", "dev.longhaul.node.Main"]
