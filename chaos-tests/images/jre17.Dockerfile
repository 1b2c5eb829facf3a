# Substitute for eclipse-temurin:17-jre-noble, from Debian's Java 17. The official Cassandra and ZooKeeper images use it.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY shared /shared
RUN /shared/apt-install openjdk-17-jre-headless \
    && mkdir /opt/java && ln -s /usr/lib/jvm/java-17-openjdk-* /opt/java/openjdk \
    && ln -s C.utf8 /usr/lib/locale/en_US.utf8 \
    && cp /shared/entrypoint /__cacert_entrypoint.sh
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LANG=en_US.UTF-8 LANGUAGE=en_US:en LC_ALL=en_US.UTF-8
ENTRYPOINT ["/__cacert_entrypoint.sh"]
