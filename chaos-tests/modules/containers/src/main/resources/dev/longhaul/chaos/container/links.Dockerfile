# Longhaul's link server, with the flags and the port of Toxiproxy. A run builds this image from any jar that has the server.
ARG BASE=eclipse-temurin:25-jre-noble
FROM ${BASE}
LABEL dev.longhaul.image=links
EXPOSE 8474
COPY longhaul-links.jar /longhaul-links.jar
ENTRYPOINT ["java", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", \
        "-cp", "/longhaul-links.jar", "dev.longhaul.links.embedded.Main"]
CMD ["-host=0.0.0.0"]
