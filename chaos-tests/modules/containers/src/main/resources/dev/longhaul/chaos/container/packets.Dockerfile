# The packet router, and the pods whose traffic it carries. A run builds this image.
ARG BASE=eclipse-temurin:25-jre-noble
FROM ${BASE}
LABEL dev.longhaul.image=packets
# A base that has both tools needs no package mirror. Without a mirror, apt must fail soon, because the run waits.
RUN { command -v ip && command -v nft; } \
    || { apt-get update -qq -o Acquire::Retries=0 -o Acquire::http::Timeout=10 \
      && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends iproute2 nftables \
      && rm -rf /var/lib/apt/lists/*; }
COPY longhaul-router.jar /longhaul-router.jar
