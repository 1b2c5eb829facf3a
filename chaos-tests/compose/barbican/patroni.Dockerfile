ARG POSTGRES_IMAGE=postgres:15-bookworm
FROM ${POSTGRES_IMAGE}
RUN apt-get update -qq \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends patroni python3-etcd \
    && rm -rf /var/lib/apt/lists/*
COPY patroni.yml /etc/patroni.yml
USER postgres
# Each member advertises the address of its container.
ENTRYPOINT ["sh", "-c", "address=$(hostname -i | cut -d ' ' -f 1) && PATRONI_NAME=$(hostname) \
  PATRONI_RESTAPI_CONNECT_ADDRESS=$address:8008 PATRONI_POSTGRESQL_CONNECT_ADDRESS=$address:5432 exec patroni /etc/patroni.yml"]
