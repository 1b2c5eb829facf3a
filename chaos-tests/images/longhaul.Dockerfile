# Longhaul as released, whose main job runs in it with nodes as processes: no engine is needed inside. ./build longhaul makes it.
ARG BASE=eclipse-temurin:25-jre-noble
FROM ${BASE}
COPY longhaul /opt/longhaul
# Classes are parsed once, for all who start it.
RUN /opt/longhaul/bin/longhaul --version
WORKDIR /work
ENTRYPOINT ["/opt/longhaul/bin/longhaul"]
CMD ["run", "-Dcluster=processes"]
