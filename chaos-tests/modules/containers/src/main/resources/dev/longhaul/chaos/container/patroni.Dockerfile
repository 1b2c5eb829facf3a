# Patroni on the official PostgreSQL image, because Patroni publishes no image. A run builds it. Start it with: python3 -m patroni FILE
ARG BASE=postgres:15-bookworm
FROM ${BASE}
LABEL dev.longhaul.image=patroni
RUN apt-get update -qq \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends python3-pip python3-click python3-dateutil \
      python3-dnspython python3-etcd python3-prettytable python3-psutil python3-psycopg2 python3-urllib3 python3-yaml \
    && rm -rf /var/lib/apt/lists/*
# The certificate authorities of the host, so that the download also works behind a proxy that inspects TLS.
COPY host-certificates.pem /tmp/
RUN cat /etc/ssl/certs/ca-certificates.crt >>/tmp/host-certificates.pem \
    && echo 'patroni==4.1.5 --hash=sha256:7aad8c1539e6c51c269a8005169dd54ddc7668437b7900fa6099d7894e224c84' >/tmp/requirements.txt \
    && pip install --quiet --no-cache-dir --no-deps --only-binary :all: --cert /tmp/host-certificates.pem --target /opt/patroni \
      --requirement /tmp/requirements.txt \
    && rm /tmp/host-certificates.pem /tmp/requirements.txt
ENV PYTHONPATH=/opt/patroni
