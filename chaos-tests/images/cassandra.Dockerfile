# Substitute for cassandra:5.0.9, from the jars on Maven Central, which do not include the scripts of bin/.
ARG BASE=eclipse-temurin:17-jre-noble
FROM ${BASE}
COPY shared /shared
COPY lib /opt/cassandra/lib
RUN groupadd -r -g 999 cassandra && useradd -r -u 999 -g cassandra cassandra \
    && install -d -o cassandra -g cassandra -m 1777 /etc/cassandra /var/lib/cassandra \
    && ln -s /etc/cassandra /opt/cassandra/conf && ln -s /var/lib/cassandra /opt/cassandra/data \
    && cp /shared/entrypoint /usr/local/bin/docker-entrypoint.sh
# Descriptors that were written for Longhaul's earlier image use socat and find the jars in /cassandra.
ARG OFFICIAL=true
RUN $OFFICIAL || { /shared/apt-install socat && ln -s /opt/cassandra/lib /cassandra; }
ENV CASSANDRA_HOME=/opt/cassandra CASSANDRA_CONF=/etc/cassandra PATH=/opt/cassandra/bin:$PATH
VOLUME /var/lib/cassandra
EXPOSE 7000 7001 7199 9042 9160
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["cassandra", "-f"]
