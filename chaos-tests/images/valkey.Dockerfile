# Substitute for valkey/valkey:9.1.0, which is based on Debian. Its entry point script switches from root to the user valkey.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
LABEL org.opencontainers.image.licenses=BSD-3-Clause
COPY shared /shared
RUN /shared/apt-install libssl3 \
    && groupadd -r -g 999 valkey && useradd -r -g valkey -u 999 valkey \
    && install -d -o valkey -g valkey /data /run/valkey \
    && cp /shared/entrypoint /usr/local/bin/docker-entrypoint.sh
COPY valkey-server valkey-cli /usr/local/bin/
RUN ln -s valkey-server /usr/local/bin/valkey-sentinel && valkey-cli --version && valkey-server --version
ENV SUBSTITUTE_PROGRAM=valkey-server
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["valkey-server"]
