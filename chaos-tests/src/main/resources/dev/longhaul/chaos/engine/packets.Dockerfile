# The packet router, and the pods whose traffic it carries. A run builds this image.
ARG BASE=eclipse-temurin:17-jre
FROM ${BASE}
LABEL dev.longhaul.image=packets
RUN apt-get update -qq \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends iproute2 nftables \
    && rm -rf /var/lib/apt/lists/*
COPY longhaul-router.jar /longhaul-router.jar
