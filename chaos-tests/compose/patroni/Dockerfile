ARG POSTGRES_IMAGE=postgres:15-bookworm
FROM ${POSTGRES_IMAGE}
# The version of Patroni's Debian package depends on the base image, and the behavior in a partition on that version.
RUN apt-get update -qq \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends python3-pip python3-click python3-dateutil \
      python3-dnspython python3-etcd python3-prettytable python3-psutil python3-psycopg2 python3-urllib3 python3-yaml \
    && rm -rf /var/lib/apt/lists/*
ARG PATRONI_VERSION
RUN pip install --quiet --no-cache-dir --no-deps --break-system-packages "patroni==${PATRONI_VERSION}"
COPY patroni.yml /etc/patroni.yml
USER postgres
# Each member advertises the address of its container.
ENTRYPOINT ["sh", "-c", "address=$(hostname -i | cut -d ' ' -f 1) && PATRONI_NAME=$(hostname) \
  PATRONI_RESTAPI_CONNECT_ADDRESS=$address:8008 PATRONI_POSTGRESQL_CONNECT_ADDRESS=$address:5432 \
  exec python3 -m patroni /etc/patroni.yml"]
