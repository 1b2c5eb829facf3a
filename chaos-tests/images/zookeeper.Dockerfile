# Substitute for zookeeper:3.9.5, from the jars on Maven Central, which do not include the scripts of bin/.
ARG BASE=eclipse-temurin:17-jre-noble
FROM ${BASE}
COPY shared/entrypoint /docker-entrypoint.sh
WORKDIR /apache-zookeeper-3.9.5-bin
COPY lib lib
RUN groupadd -r -g 1000 zookeeper && useradd -r -u 1000 -g zookeeper zookeeper \
    && install -d -o zookeeper -g zookeeper /conf /data /datalog /logs
# Descriptors that were written for Longhaul's earlier image find the jars in /zookeeper.
ARG OFFICIAL=true
RUN $OFFICIAL || ln -s "$PWD/lib" /zookeeper
ENV ZOO_CONF_DIR=/conf ZOO_DATA_DIR=/data ZOO_DATA_LOG_DIR=/datalog ZOO_LOG_DIR=/logs ZOOCFGDIR=/conf \
    PATH=$PATH:/apache-zookeeper-3.9.5-bin/bin
VOLUME /data /datalog /logs
EXPOSE 2181 2888 3888 8080
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["zkServer.sh", "start-foreground"]
