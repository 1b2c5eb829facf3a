# Substitute for eclipse-temurin:25-jre-noble, from the JDK of a Linux host.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY shared /shared
COPY openjdk /opt/java/openjdk
RUN /shared/apt-install ca-certificates libfreetype6 \
    && /opt/java/openjdk/bin/java -version \
    && ln -s C.utf8 /usr/lib/locale/en_US.utf8 \
    && cp /shared/entrypoint /__cacert_entrypoint.sh
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LANG=en_US.UTF-8 LANGUAGE=en_US:en LC_ALL=en_US.UTF-8
ENTRYPOINT ["/__cacert_entrypoint.sh"]
